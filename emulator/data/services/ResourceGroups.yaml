namespace: ResourceGroups
arn: resource-groups
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Group: "arn:{partition}:resource-groups:{region}:{account}:group/{GroupName}"
