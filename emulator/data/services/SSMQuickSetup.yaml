namespace: SSMQuickSetup
arn: ssm-quicksetup
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ConfigurationManager: "arn:{partition}:ssm-quicksetup:{region}:{account}:configuration-manager/{ConfigurationManagerId}"
