namespace: WorkSpacesThinClient
arn: thinclient
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Environment: "arn:{partition}:thinclient:{region}:{account}:environment/{EnvironmentId}"
