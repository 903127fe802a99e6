namespace: GreengrassV2
arn: greengrass
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Deployment: "arn:{partition}:greengrass:{region}:{account}:deployments:{DeploymentId}"
