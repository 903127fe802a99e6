namespace: LicenseManager
arn: license-manager
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Grant: "arn:{partition}:license-manager::{account}:grant:{GrantId}"
  License: "arn:{partition}:license-manager::{account}:license:{LicenseId}"
  LicenseAssetGroup: "arn:{partition}:license-manager:{region}:{account}:license-asset-group:{LicenseAssetGroupId}"
  LicenseAssetRuleSet: "arn:{partition}:license-manager:{region}:{account}:license-asset-ruleset:{LicenseAssetRulesetId}"
types:
  LicenseConfiguration:
    reason: "The schema of AWS::ImageBuilder::DistributionConfiguration requires this format of a reference."
    values:
      /properties/LicenseConfigurationId: "lic-{hex:32}"
      /properties/LicenseConfigurationArn: "arn:{partition}:license-manager:{region}:{account}:license-configuration:{LicenseConfigurationId}"
