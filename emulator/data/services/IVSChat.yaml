namespace: IVSChat
arn: ivschat
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  LoggingConfiguration: "arn:{partition}:ivschat:{region}:{account}:logging-configuration/{ResourceId}"
  Room: "arn:{partition}:ivschat:{region}:{account}:room/{ResourceId}"
