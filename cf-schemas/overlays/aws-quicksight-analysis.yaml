# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::QuickSight::Analysis
reason: AWS's schema requires the axis, and cfn-lint does not.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html
patch:
  - op: add
    path: /definitions/SingleAxisOptions/properties/YAxisOptions/required
    value: [YAxis]
