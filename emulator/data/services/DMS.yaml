namespace: DMS
names: lower
reason: "The service stores names in lowercase."
arns: # the service authorization reference
  Certificate: "arn:{partition}:dms:{region}:{account}:cert:{CertificateId}"
  DataMigration: "arn:{partition}:dms:{region}:{account}:data-migration:{ResourceId}"
  DataProvider: "arn:{partition}:dms:{region}:{account}:data-provider:{ResourceId}"
  Endpoint: "arn:{partition}:dms:{region}:{account}:endpoint:{EndpointId}"
  EventSubscription: "arn:{partition}:dms:{region}:{account}:es:{SubscriptionName}"
  InstanceProfile: "arn:{partition}:dms:{region}:{account}:instance-profile:{ResourceId}"
  MigrationProject: "arn:{partition}:dms:{region}:{account}:migration-project:{ResourceId}"
  ReplicationConfig: "arn:{partition}:dms:{region}:{account}:replication-config:{ResourceId}"
  ReplicationInstance: "arn:{partition}:dms:{region}:{account}:rep:{InstanceId}"
  ReplicationSubnetGroup: "arn:{partition}:dms:{region}:{account}:subgrp:{GroupNameName}"
  ReplicationTask: "arn:{partition}:dms:{region}:{account}:task:{TaskId}"
