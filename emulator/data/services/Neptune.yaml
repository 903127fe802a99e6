namespace: Neptune
arn: rds
names: lower
reason: "The service segment of ARNs comes from the service authorization reference; the service stores names in lowercase."
arns: # the service authorization reference
  DBCluster: "arn:{partition}:rds:{region}:{account}:cluster:{DBClusterId}"
  DBClusterParameterGroup: "arn:{partition}:rds:{region}:{account}:cluster-pg:{ClusterPGName}"
  DBInstance: "arn:{partition}:rds:{region}:{account}:db:{DbInstanceName}"
  DBParameterGroup: "arn:{partition}:rds:{region}:{account}:pg:{DBParameterGroupName}"
  DBSubnetGroup: "arn:{partition}:rds:{region}:{account}:subgrp:{SubnetGroupName}"
  EventSubscription: "arn:{partition}:rds:{region}:{account}:es:{SubscriptionName}"
types:
  DBSubnetGroup:
    reason: "RDS, Neptune and DocumentDB list with the same call, and a subnet group has no engine to filter by (inferred from the schemas)."
    also-lists: [{ each: 'AWS::RDS::DBSubnetGroup' }, { each: 'AWS::DocDB::DBSubnetGroup' }]
  DBCluster:
    reason: "Endpoints are like those of RDS with neptune for rds; the port is 8182 unless specified (Neptune user guide)."
    link: https://docs.aws.amazon.com/neptune/latest/userguide/feature-overview-endpoints.html
    values:
      /properties/Endpoint: "{DBClusterIdentifier}.cluster-c{shared:lower:11}.{region}.neptune.{suffix}"
      /properties/ReadEndpoint: "{DBClusterIdentifier}.cluster-ro-c{shared:lower:11}.{region}.neptune.{suffix}"
      /properties/Port: "{DBPort|8182}"
      /properties/ClusterResourceId: "cluster-{upper:26}"
  DBInstance:
    reason: "Endpoints are like those of RDS with neptune for rds; the port is 8182 (Neptune user guide)."
    values:
      /properties/Endpoint: "{DBInstanceIdentifier}.c{shared:lower:11}.{region}.neptune.{suffix}"
      /properties/Port: "8182"
