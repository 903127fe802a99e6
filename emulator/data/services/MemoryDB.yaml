namespace: MemoryDB
names: lower
reason: "The service stores names in lowercase."
arns: # the service authorization reference
  ACL: "arn:{partition}:memorydb:{region}:{account}:acl/{AclName}"
  Cluster: "arn:{partition}:memorydb:{region}:{account}:cluster/{ClusterName}"
  MultiRegionCluster: "arn:{partition}:memorydb::{account}:multiregioncluster/{ClusterName}"
  ParameterGroup: "arn:{partition}:memorydb:{region}:{account}:parametergroup/{ParameterGroupName}"
  Snapshot: "arn:{partition}:memorydb:{region}:{account}:snapshot/{SnapshotName}"
  SubnetGroup: "arn:{partition}:memorydb:{region}:{account}:subnetgroup/{SubnetGroupName}"
  User: "arn:{partition}:memorydb:{region}:{account}:user/{UserName}"
types:
  ACL:
    reason: "Access control lists are active once ready (MemoryDB API reference)."
    values:
      /properties/Status: "active"
  Cluster:
    reason: "Cluster endpoints begin with clustercfg (MemoryDB developer guide)."
    values:
      /properties/ClusterEndpoint/Address: "clustercfg.{ClusterName}.{shared:lower:6}.memorydb.{region}.{suffix}"
      /properties/ClusterEndpoint/Port: "{Port|6379}"
      /properties/Status: "available"
      /properties/ParameterGroupStatus: "in-sync"
  User:
    reason: "Users are active once ready (MemoryDB API reference)."
    values:
      /properties/Status: "active"
