# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::OpenSearchService::Domain
reason: cfn-lint lacks a conditional create-only mark of AWS's schema.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html
patch:
  - op: add
    path: /conditionalCreateOnlyProperties/-
    value: /properties/EncryptionAtRestOptions
