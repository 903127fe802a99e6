# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::M2::Application
reason: cfn-lint allows a tenth of the length that AWS's schema does.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html
patch:
  - op: replace
    path: /definitions/Definition/oneOf/1/properties/Content/maxLength
    value: 65000
