namespace: NetworkFirewall
arn: network-firewall
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ContainerAssociation: "arn:{partition}:network-firewall:{region}:{account}:container-association/{Name}"
  Firewall: "arn:{partition}:network-firewall:{region}:{account}:firewall/{Name}"
  FirewallPolicy: "arn:{partition}:network-firewall:{region}:{account}:firewall-policy/{Name}"
  RuleGroup: "arn:{partition}:network-firewall:{region}:{account}:stateful-rulegroup/{Name}"
  TLSInspectionConfiguration: "arn:{partition}:network-firewall:{region}:{account}:tls-configuration/{Name}"
  VpcEndpointAssociation: "arn:{partition}:network-firewall:{region}:{account}:vpc-endpoint-association/{Name}"
