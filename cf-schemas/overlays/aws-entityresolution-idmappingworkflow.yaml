# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::EntityResolution::IdMappingWorkflow
reason: cfn-lint lacks the write-only mark of AWS's schema.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html
patch:
  - op: add
    path: /writeOnlyProperties
    value: [/properties/IdMappingTechniques/NormalizationVersion]
