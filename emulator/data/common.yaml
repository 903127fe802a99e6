# Data that applies to every type.
reason: >-
  `values` has the documented formats of references to other services' resources.
  `protection` lists the property values and list elements that prevent deletion.
  An object matches one that has further properties.
protection:
  - { property: DeletionProtection, is: true }
  - { property: DeletionProtection, is: ACTIVE }
  - { property: DeletionProtection, is: ENABLED }
  - { property: DeletionProtection, is: { Mode: ENABLED } }
  - { property: DeletionProtection, is: prevent-all-deletion }
  - { property: DeletionProtectionEnabled, is: true }
  - { property: DeleteProtection, is: true }
  - { property: TerminationProtectionEnabled, is: true }
  - { property: DisableApiTermination, is: true }
  - { property: DeletionProtected, is: true }
  - { property: EnableTerminationProtection, is: true }
  - { property: Instances, is: { TerminationProtected: true } }
  - { property: Replicas, is: { DeletionProtectionEnabled: true } }
  - { property: LoadBalancerAttributes, is: { Key: deletion_protection.enabled, Value: "true" } }
values:
  CertificateArn: "arn:{partition}:acm:{region}:{account}:certificate/{uuid}"
  HostedZoneId: "Z{upper:20}"
  KmsKeyArn: "arn:{partition}:kms:{region}:{account}:key/{uuid}"
  KmsKeyId: "arn:{partition}:kms:{region}:{account}:key/{uuid}"
  LogGroupArn: "arn:{partition}:logs:{region}:{account}:log-group:{lower:12}:*"
  NetworkInterfaceId: "eni-{hex:17}"
  SecretArn: "arn:{partition}:secretsmanager:{region}:{account}:secret:{lower:12}-{lower:6}"
  SecurityGroupId: "sg-{hex:17}"
  SubnetId: "subnet-{hex:17}"
  TransitGatewayAttachmentId: "tgw-attach-{hex:17}"
  TransitGatewayId: "tgw-{hex:17}"
  VolumeId: "vol-{hex:17}"
  VpcEndpointId: "vpce-{hex:17}"
  VpcId: "vpc-{hex:17}"
