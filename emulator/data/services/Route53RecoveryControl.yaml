namespace: Route53RecoveryControl
arn: route53-recovery-control
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Cluster: "arn:{partition}:route53-recovery-control::{account}:cluster/{ResourceId}"
  ControlPanel: "arn:{partition}:route53-recovery-control::{account}:controlpanel/{ControlPanelId}"
