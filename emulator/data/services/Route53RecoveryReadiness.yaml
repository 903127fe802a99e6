namespace: Route53RecoveryReadiness
arn: route53-recovery-readiness
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Cell: "arn:{partition}:route53-recovery-readiness::{account}:cell/{CellName}"
  ReadinessCheck: "arn:{partition}:route53-recovery-readiness::{account}:readiness-check/{ResourceId}"
  RecoveryGroup: "arn:{partition}:route53-recovery-readiness::{account}:recovery-group/{ResourceId}"
  ResourceSet: "arn:{partition}:route53-recovery-readiness::{account}:resource-set/{ResourceId}"
