namespace: SSMIncidents
arn: ssm-incidents
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ReplicationSet: "arn:{partition}:ssm-incidents::{account}:replication-set/{ReplicationSet}"
  ResponsePlan: "arn:{partition}:ssm-incidents::{account}:response-plan/{ResponsePlan}"
