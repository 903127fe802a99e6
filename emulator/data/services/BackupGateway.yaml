namespace: BackupGateway
arn: backup-gateway
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Hypervisor: "arn:{partition}:backup-gateway:{region}:{account}:hypervisor/{HypervisorId}"
