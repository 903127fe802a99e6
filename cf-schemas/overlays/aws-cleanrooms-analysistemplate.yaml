# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::CleanRooms::AnalysisTemplate
reason: cfn-lint lacks three create-only marks of AWS's schema.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html
patch:
  - op: add
    path: /createOnlyProperties/-
    value: /properties/Schema
  - op: add
    path: /createOnlyProperties/-
    value: /properties/ErrorMessageConfiguration
  - op: add
    path: /createOnlyProperties/-
    value: /properties/SyntheticDataParameters
