namespace: Backup
arn: backup
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  BackupPlan: "arn:{partition}:backup:{region}:{account}:backup-plan:{BackupPlanId}"
  BackupVault: "arn:{partition}:backup:{region}:{account}:backup-vault:{BackupVaultName}"
  LegalHold: "arn:{partition}:backup:{region}:{account}:legal-hold:{LegalHoldId}"
  LogicallyAirGappedBackupVault: "arn:{partition}:backup:{region}:{account}:backup-vault:{BackupVaultName}"
types:
  BackupPlan:
    reason: "Plan ids are UUIDs (Backup API reference)."
    values:
      /properties/BackupPlanId: "{uuid}"
      /properties/BackupPlanArn: "arn:{partition}:backup:{region}:{account}:backup-plan:{BackupPlanId}"
      /properties/VersionId: "{lower:48}"
  LegalHold:
    reason: "Legal hold ids are UUIDs (Backup API reference)."
    values:
      /properties/LegalHoldId: "{uuid}"
      /properties/Arn: "arn:{partition}:backup:{region}:{account}:legal-hold:{LegalHoldId}"
