namespace: EMR
arn: elasticmapreduce
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Cluster: "arn:{partition}:elasticmapreduce:{region}:{account}:cluster/{ClusterId}"
  Studio: "arn:{partition}:elasticmapreduce:{region}:{account}:studio/{StudioId}"
