namespace: Redshift
names: lower
reason: "The service stores names in lowercase."
arns: # the service authorization reference
  Cluster: "arn:{partition}:redshift:{region}:{account}:cluster:{ClusterName}"
  ClusterParameterGroup: "arn:{partition}:redshift:{region}:{account}:parametergroup:{ParameterGroupName}"
  ClusterSecurityGroup: "arn:{partition}:redshift:{region}:{account}:securitygroup:{SecurityGroupName}"
  ClusterSecurityGroupIngress: "arn:{partition}:redshift:{region}:{account}:securitygroup:{SecurityGroupName}"
  ClusterSubnetGroup: "arn:{partition}:redshift:{region}:{account}:subnetgroup:{SubnetGroupName}"
  EventSubscription: "arn:{partition}:redshift:{region}:{account}:eventsubscription:{EventSubscriptionName}"
  Integration: "arn:{partition}:redshift:{region}:{account}:integration:{IntegrationIdentifier}"
  QEV2IdcApplication: "arn:{partition}:redshift:{region}:{account}:qev2idcapplication:{Qev2IdcApplicationId}"
  SnapshotCopyGrant: "arn:{partition}:redshift:{region}:{account}:snapshotcopygrant:{SnapshotCopyGrantName}"
  SnapshotSchedule: "arn:{partition}:redshift:{region}:{account}:snapshotschedule:{ScheduleIdentifier}"
  UsageLimit: "arn:{partition}:redshift:{region}:{account}:usagelimit:{UsageLimitId}"
types:
  Cluster:
    reason: "Endpoints are like those of RDS with redshift for rds; the port is 5439 unless specified (Redshift management guide)."
    link: https://docs.aws.amazon.com/redshift/latest/mgmt/connecting-to-cluster.html
    values:
      /properties/Endpoint/Address: "{ClusterIdentifier}.c{shared:lower:11}.{region}.redshift.{suffix}"
      /properties/Endpoint/Port: "{Port|5439}"
      /properties/ClusterNamespaceArn: "arn:{partition}:redshift:{region}:{account}:namespace:{uuid}"
      /properties/MasterPasswordSecretArn:
        - { value: "arn:{partition}:secretsmanager:{region}:{account}:secret:redshift!{ClusterIdentifier}-{MasterUsername}-{lower:6}", when: { path: /properties/ManageMasterPassword, is: true } }
  EndpointAccess:
    reason: "Endpoints of clusters listen on 5439 unless specified; those are active once ready (Redshift API reference)."
    values:
      /properties/Port: "5439"
      /properties/EndpointStatus: "active"
