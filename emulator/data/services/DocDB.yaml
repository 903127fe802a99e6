namespace: DocDB
arn: rds
names: lower
reason: "The service segment of ARNs comes from the service authorization reference; the service stores names in lowercase."
arns: # the service authorization reference
  DBCluster: "arn:{partition}:rds:{region}:{account}:cluster:{DbClusterInstanceName}"
  DBClusterParameterGroup: "arn:{partition}:rds:{region}:{account}:cluster-pg:{ClusterParameterGroupName}"
  DBInstance: "arn:{partition}:rds:{region}:{account}:db:{DBInstanceId}"
  DBSubnetGroup: "arn:{partition}:rds:{region}:{account}:subgrp:{SubnetGroupName}"
  EventSubscription: "arn:{partition}:rds:{region}:{account}:es:{SubscriptionName}"
  GlobalCluster: "arn:{partition}:rds::{account}:global-cluster:{GlobalCluster}"
