namespace: Glue
arns: # the service authorization reference
  Blueprint: "arn:{partition}:glue:{region}:{account}:blueprint/{BlueprintName}"
  Catalog: "arn:{partition}:glue:{region}:{account}:catalog/{CatalogName}"
  Connection: "arn:{partition}:glue:{region}:{account}:connection/{ConnectionName}"
  ConnectionType: "arn:{partition}:glue:{region}:{account}:connectionType:{ConnectionTypeName}"
  Crawler: "arn:{partition}:glue:{region}:{account}:crawler/{CrawlerName}"
  CustomEntityType: "arn:{partition}:glue:{region}:{account}:customEntityType/{CustomEntityTypeId}"
  DataQualityRuleset: "arn:{partition}:glue:{region}:{account}:dataQualityRuleset/{RulesetName}"
  Database: "arn:{partition}:glue:{region}:{account}:database/{DatabaseName}"
  DevEndpoint: "arn:{partition}:glue:{region}:{account}:devEndpoint/{DevEndpointName}"
  Integration: "arn:{partition}:glue:{region}:{account}:integration:{IntegrationId}"
  Job: "arn:{partition}:glue:{region}:{account}:job/{JobName}"
  MLTransform: "arn:{partition}:glue:{region}:{account}:mlTransform/{TransformId}"
  Registry: "arn:{partition}:glue:{region}:{account}:registry/{RegistryName}"
  Session: "arn:{partition}:glue:{region}:{account}:session/{SessionId}"
  Trigger: "arn:{partition}:glue:{region}:{account}:trigger/{TriggerName}"
  UsageProfile: "arn:{partition}:glue:{region}:{account}:usageProfile/{UsageProfileId}"
  Workflow: "arn:{partition}:glue:{region}:{account}:workflow/{WorkflowName}"
types:
  Schema:
    reason: "The schema of AWS::Kinesis::Channel requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:glue:{region}:{account}:schema/{ref:Registry/Name|default-registry}/{Name}"
  SchemaVersion:
    reason: "Version ids are UUIDs (Glue API reference)."
    values:
      /properties/VersionId: "{uuid}"
