namespace: RDS
names: lower
reason: "The service stores names in lowercase."
arns: # the service authorization reference
  ClusterSnapshot: "arn:{partition}:rds:{region}:{account}:cluster-snapshot:{ClusterSnapshotName}"
  DBCluster: "arn:{partition}:rds:{region}:{account}:cluster:{DbClusterInstanceName}"
  DBClusterParameterGroup: "arn:{partition}:rds:{region}:{account}:cluster-pg:{ClusterParameterGroupName}"
  DBInstance: "arn:{partition}:rds:{region}:{account}:db:{DbInstanceName}"
  DBParameterGroup: "arn:{partition}:rds:{region}:{account}:pg:{ParameterGroupName}"
  DBProxy: "arn:{partition}:rds:{region}:{account}:db-proxy:{DbProxyId}"
  DBProxyEndpoint: "arn:{partition}:rds:{region}:{account}:db-proxy-endpoint:{DbProxyEndpointId}"
  DBProxyTargetGroup: "arn:{partition}:rds:{region}:{account}:target-group:{TargetGroupId}"
  DBSecurityGroup: "arn:{partition}:rds:{region}:{account}:secgrp:{SecurityGroupName}"
  DBShardGroup: "arn:{partition}:rds:{region}:{account}:shard-group:{DbShardGroupResourceId}"
  DBSnapshot: "arn:{partition}:rds:{region}:{account}:snapshot:{SnapshotName}"
  DBSubnetGroup: "arn:{partition}:rds:{region}:{account}:subgrp:{SubnetGroupName}"
  EventSubscription: "arn:{partition}:rds:{region}:{account}:es:{SubscriptionName}"
  GlobalCluster: "arn:{partition}:rds::{account}:global-cluster:{ClusterName}"
  Integration: "arn:{partition}:rds:{region}:{account}:integration:{IntegrationIdentifier}"
  OptionGroup: "arn:{partition}:rds:{region}:{account}:og:{OptionGroupName}"
types:
  DBSubnetGroup:
    reason: "RDS, Neptune and DocumentDB list with the same call, and a subnet group has no engine to filter by (inferred from the schemas)."
    also-lists: [{ each: 'AWS::Neptune::DBSubnetGroup' }, { each: 'AWS::DocDB::DBSubnetGroup' }]
  DBCluster:
    reason: "Cluster endpoints have cluster- or cluster-ro- before the code of the account and region (Aurora user guide). Resource ids begin with cluster-."
    link: https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Aurora.Overview.Endpoints.html
    values:
      /properties/Endpoint/Address: "{DBClusterIdentifier}.cluster-c{shared:lower:11}.{region}.rds.{suffix}"
      /properties/Endpoint/Port:
        - { value: "{Port}" }
        - { value: "3306", when: { path: /properties/Engine, is: [mysql, aurora, aurora-mysql] } }
        - { value: "5432", when: { path: /properties/Engine, is: [postgres, aurora-postgresql] } }
      /properties/ReadEndpoint/Address: "{DBClusterIdentifier}.cluster-ro-c{shared:lower:11}.{region}.rds.{suffix}"
      /properties/DBClusterResourceId: "cluster-{upper:26}"
      /properties/StorageEncryptionType: []
      /properties/StorageThroughput: []
      /properties/MasterUserSecret/SecretArn:
        - { value: "arn:{partition}:secretsmanager:{region}:{account}:secret:rds!cluster-{uuid}-{lower:6}", when: { path: /properties/ManageMasterUserPassword, is: true } }
  DBClusterEndpoint:
    reason: "Custom endpoints have cluster-custom- before the code of the account and region (Aurora user guide)."
    values:
      /properties/Endpoint: "{DBClusterEndpointIdentifier}.cluster-custom-c{shared:lower:11}.{region}.rds.{suffix}"
  DBInstance:
    reason: "Endpoints are the identifier, a code of the account and region, and rds; ports follow the engine (RDS user guide). Resource ids begin with db-."
    link: https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Overview.DBInstance.html
    values:
      /properties/Endpoint/Address: "{DBInstanceIdentifier}.c{shared:lower:11}.{region}.rds.{suffix}"
      /properties/Endpoint/Port:
        - { value: "{Port}" }
        - { value: "3306", when: { path: /properties/Engine, is: [mysql, mariadb, aurora, aurora-mysql] } }
        - { value: "5432", when: { path: /properties/Engine, is: [postgres, aurora-postgresql] } }
        - { value: "1433", when: { path: /properties/Engine, is: [sqlserver-ee, sqlserver-se, sqlserver-ex, sqlserver-web, custom-sqlserver-ee, custom-sqlserver-se, custom-sqlserver-web] } }
        - { value: "1521", when: { path: /properties/Engine, is: [oracle-ee, oracle-ee-cdb, oracle-se2, oracle-se2-cdb, custom-oracle-ee, custom-oracle-ee-cdb] } }
        - { value: "50000", when: { path: /properties/Engine, is: [db2-ae, db2-se] } }
      /properties/Endpoint/HostedZoneId: "Z{shared:upper:13}"
      /properties/DbiResourceId: "db-{upper:26}"
      /properties/DBInstanceStatus: "available"
      # Present only while an operation is in progress.
      /properties/AutomaticRestartTime: []
      /properties/PercentProgress: []
      /properties/ResumeFullAutomationModeTime: []
      /properties/StorageOperationPercentProgress: []
      /properties/StorageOperationStatus: []
      /properties/SecondaryAvailabilityZone: [{ value: "{zone}", when: { path: /properties/MultiAZ, is: true } }]
      /properties/InstanceCreateTime: "{label}Z"
      /properties/CertificateDetails/CAIdentifier: "{CACertificateIdentifier|rds-ca-rsa2048-g1}"
      /properties/MasterUserSecret/SecretArn:
        - { value: "arn:{partition}:secretsmanager:{region}:{account}:secret:rds!db-{uuid}-{lower:6}", when: { path: /properties/ManageMasterUserPassword, is: true } }
  DBProxy:
    reason: "Proxy endpoints have proxy- before the code of the account and region; proxy ids begin with prx- (RDS user guide)."
    values:
      /properties/DBProxyArn: "arn:{partition}:rds:{region}:{account}:db-proxy:prx-{hex:17}"
      /properties/Endpoint: "{DBProxyName}.proxy-c{shared:lower:11}.{region}.rds.{suffix}"
  DBProxyEndpoint:
    reason: "Endpoints of proxies have endpoint.proxy- before the code of the account and region; ids begin with prx-endpoint-."
    values:
      /properties/DBProxyEndpointArn: "arn:{partition}:rds:{region}:{account}:db-proxy-endpoint:prx-endpoint-{hex:17}"
      /properties/Endpoint: "{DBProxyEndpointName}.endpoint.proxy-c{shared:lower:11}.{region}.rds.{suffix}"
  DBProxyTargetGroup:
    reason: "Ids of target groups begin with prx-tg-."
    values:
      /properties/TargetGroupArn: "arn:{partition}:rds:{region}:{account}:target-group:prx-tg-{hex:17}"
