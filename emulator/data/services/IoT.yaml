namespace: IoT
arns: # the service authorization reference
  Authorizer: "arn:{partition}:iot:{region}:{account}:authorizer/{AuthorizerName}"
  BillingGroup: "arn:{partition}:iot:{region}:{account}:billinggroup/{BillingGroupName}"
  CACertificate: "arn:{partition}:iot:{region}:{account}:cacert/{CACertificate}"
  Certificate: "arn:{partition}:iot:{region}:{account}:cert/{CertificateId}"
  CertificateProvider: "arn:{partition}:iot:{region}:{account}:certificateprovider/{CertificateProviderName}"
  Command: "arn:{partition}:iot:{region}:{account}:command/{CommandId}"
  CustomMetric: "arn:{partition}:iot:{region}:{account}:custommetric/{MetricName}"
  Dimension: "arn:{partition}:iot:{region}:{account}:dimension/{DimensionName}"
  DomainConfiguration: "arn:{partition}:iot:{region}:{account}:domainconfiguration/{DomainConfigurationName}"
  FleetMetric: "arn:{partition}:iot:{region}:{account}:fleetmetric/{FleetMetricName}"
  Job: "arn:{partition}:iot:{region}:{account}:job/{JobId}"
  JobTemplate: "arn:{partition}:iot:{region}:{account}:jobtemplate/{JobTemplateId}"
  MitigationAction: "arn:{partition}:iot:{region}:{account}:mitigationaction/{MitigationActionName}"
  Policy: "arn:{partition}:iot:{region}:{account}:policy/{PolicyName}"
  ProvisioningTemplate: "arn:{partition}:iot:{region}:{account}:provisioningtemplate/{TemplateName}"
  RoleAlias: "arn:{partition}:iot:{region}:{account}:rolealias/{RoleAlias}"
  ScheduledAudit: "arn:{partition}:iot:{region}:{account}:scheduledaudit/{ScheduledAuditName}"
  SecurityProfile: "arn:{partition}:iot:{region}:{account}:securityprofile/{SecurityProfileName}"
  SoftwarePackage: "arn:{partition}:iot:{region}:{account}:package/{PackageName}"
  Stream: "arn:{partition}:iot:{region}:{account}:stream/{StreamId}"
  Thing: "arn:{partition}:iot:{region}:{account}:thing/{ThingName}"
  ThingGroup: "arn:{partition}:iot:{region}:{account}:thinggroup/{ThingGroupName}"
  ThingType: "arn:{partition}:iot:{region}:{account}:thingtype/{ThingTypeName}"
  TopicRule: "arn:{partition}:iot:{region}:{account}:rule/{RuleName}"
types:
  CACertificate:
    reason: "Certificate ids have sixty-four hexadecimal digits (IoT API reference)."
    values:
      /properties/Id: "{hex:64}"
      /properties/Arn: "arn:{partition}:iot:{region}:{account}:cacert/{Id}"
  Certificate:
    reason: "Certificate ids have sixty-four hexadecimal digits (IoT API reference)."
    values:
      /properties/Id: "{hex:64}"
      /properties/Arn: "arn:{partition}:iot:{region}:{account}:cert/{Id}"
  Policy:
    reason: "A policy is identified by its name (return values of the type)."
    values:
      /properties/PolicyName: "Policy-{lower:12}"
      /properties/Id: "{PolicyName}"
      /properties/Arn: "arn:{partition}:iot:{region}:{account}:policy/{PolicyName}"
