namespace: DocDBElastic
arn: docdb-elastic
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Cluster: "arn:{partition}:docdb-elastic:{region}:{account}:cluster/{ResourceId}"
  ClusterSnapshot: "arn:{partition}:docdb-elastic:{region}:{account}:cluster-snapshot/{ResourceId}"
