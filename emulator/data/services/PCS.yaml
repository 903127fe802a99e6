namespace: PCS
arn: pcs
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Cluster: "arn:{partition}:pcs:{region}:{account}:cluster/{ClusterIdentifier}"
