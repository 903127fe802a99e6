namespace: ElastiCache
names: lower
reason: "The service stores names in lowercase."
arns: # the service authorization reference
  CacheCluster: "arn:{partition}:elasticache:{region}:{account}:cluster:{CacheClusterId}"
  GlobalReplicationGroup: "arn:{partition}:elasticache::{account}:globalreplicationgroup:{GlobalReplicationGroupId}"
  ParameterGroup: "arn:{partition}:elasticache:{region}:{account}:parametergroup:{CacheParameterGroupName}"
  ReplicationGroup: "arn:{partition}:elasticache:{region}:{account}:replicationgroup:{ReplicationGroupId}"
  SecurityGroup: "arn:{partition}:elasticache:{region}:{account}:securitygroup:{CacheSecurityGroupName}"
  ServerlessCache: "arn:{partition}:elasticache:{region}:{account}:serverlesscache:{ServerlessCacheName}"
  ServerlessCacheSnapshot: "arn:{partition}:elasticache:{region}:{account}:serverlesscachesnapshot:{ServerlessCacheSnapshotName}"
  SubnetGroup: "arn:{partition}:elasticache:{region}:{account}:subnetgroup:{CacheSubnetGroupName}"
  User: "arn:{partition}:elasticache:{region}:{account}:user:{UserId}"
  UserGroup: "arn:{partition}:elasticache:{region}:{account}:usergroup:{UserGroupId}"
types:
  CacheCluster:
    reason: "Nodes of Redis have one endpoint, Memcached has a configuration endpoint (ElastiCache user guide)."
    values:
      /properties/RedisEndpoint/Address:
        - { value: "{ClusterName}.{shared:lower:6}.0001.{code}.cache.{suffix}", when: { path: /properties/Engine, is: [redis, valkey] } }
      /properties/RedisEndpoint/Port:
        - { value: "{Port|6379}", when: { path: /properties/Engine, is: [redis, valkey] } }
      /properties/ConfigurationEndpoint/Address:
        - { value: "{ClusterName}.{shared:lower:6}.cfg.{code}.cache.{suffix}", when: { path: /properties/Engine, is: memcached } }
      /properties/ConfigurationEndpoint/Port:
        - { value: "{Port|11211}", when: { path: /properties/Engine, is: memcached } }
  ReplicationGroup:
    reason: "Endpoints are the id, six characters of the account, ng.0001 and the short form of the region; those of groups with several shards begin with clustercfg (ElastiCache user guide)."
    link: https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Endpoints.html
    values:
      /properties/PrimaryEndPoint/Address: "{ReplicationGroupId}.{shared:lower:6}.ng.0001.{code}.cache.{suffix}"
      /properties/PrimaryEndPoint/Port: "{Port|6379}"
      /properties/ReaderEndPoint/Address: "{ReplicationGroupId}-ro.{shared:lower:6}.ng.0001.{code}.cache.{suffix}"
      /properties/ReaderEndPoint/Port: "{Port|6379}"
      /properties/ReadEndPoint/Addresses: "{ReplicationGroupId}-001.{shared:lower:6}.0001.{code}.cache.{suffix}"
      /properties/ReadEndPoint/Ports: "{Port|6379}"
  ServerlessCache:
    reason: "Endpoints of serverless caches have serverless before the short form of the region (ElastiCache user guide)."
    values:
      /properties/Endpoint/Address: "{ServerlessCacheName}-{shared:lower:6}.serverless.{code}.cache.{suffix}"
      /properties/Endpoint/Port: [{ value: "11211", when: { path: /properties/Engine, is: memcached } }, { value: "6379" }]
      /properties/ReaderEndpoint/Address:
        - { value: "{ServerlessCacheName}-{shared:lower:6}.serverless.{code}.cache.{suffix}", when: { path: /properties/Engine, is: [redis, valkey] } }
      /properties/ReaderEndpoint/Port:
        - { value: "6380", when: { path: /properties/Engine, is: [redis, valkey] } }
      /properties/Status: "available"
  User:
    reason: "Users are active once ready (ElastiCache API reference)."
    values:
      /properties/Status: "active"
  UserGroup:
    reason: "Groups are active once ready (ElastiCache API reference)."
    values:
      /properties/Status: "active"
