namespace: SecurityHub
arn: securityhub
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  AggregatorV2: "arn:{partition}:securityhub:{region}:{account}:aggregatorv2/{AggregatorV2Id}"
  AutomationRule: "arn:{partition}:securityhub:{region}:{account}:automation-rule/{AutomationRuleId}"
  AutomationRuleV2: "arn:{partition}:securityhub:{region}:{account}:automation-rulev2/{AutomationRuleV2Id}"
  ConfigurationPolicy: "arn:{partition}:securityhub:{region}:{account}:configuration-policy/{ConfigurationPolicyId}"
  Connector: "arn:{partition}:securityhub:{region}:{account}:connector/{ConnectorId}"
  ConnectorV2: "arn:{partition}:securityhub:{region}:{account}:connectorv2/{ConnectorV2Id}"
  FindingAggregator: "arn:{partition}:securityhub:{region}:{account}:finding-aggregator/{FindingAggregatorId}"
  HubV2: "arn:{partition}:securityhub:{region}:{account}:hubv2/{HubV2Id}"
