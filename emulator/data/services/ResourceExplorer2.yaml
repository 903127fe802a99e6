namespace: ResourceExplorer2
arn: resource-explorer-2
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Index: "arn:{partition}:resource-explorer-2:{region}:{account}:index/{IndexUuid}"
