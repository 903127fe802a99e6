namespace: Config
arns: # the service authorization reference
  ConfigRule: "arn:{partition}:config:{region}:{account}:config-rule/{ConfigRuleId}"
  ConfigurationAggregator: "arn:{partition}:config:{region}:{account}:config-aggregator/{AggregatorId}"
  OrganizationConfigRule: "arn:{partition}:config:{region}:{account}:organization-config-rule/{OrganizationConfigRuleId}"
  OrganizationConformancePack: "arn:{partition}:config:{region}:{account}:organization-conformance-pack/{OrganizationConformancePackId}"
  RemediationConfiguration: "arn:{partition}:config:{region}:{account}:remediation-configuration/{RemediationConfigurationId}"
types:
  Connector:
    reason: "The schema of AWS::InspectorV2::Connector requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:config:{region}:{account}:connector/{lower:8}/{uuid}/{uuid}"
