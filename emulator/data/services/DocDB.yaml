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
types:
  DBSubnetGroup:
    reason: "RDS, Neptune and DocumentDB list with the same call, and a subnet group has no engine to filter by (inferred from the schemas)."
    also-lists: [{ each: 'AWS::RDS::DBSubnetGroup' }, { each: 'AWS::Neptune::DBSubnetGroup' }]
