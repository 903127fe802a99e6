# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::Lambda::Function
reason: >-
  cfn-lint allows six types for an environment variable, since its own users may write numbers in a
  template. Lambda keeps text, and published SDKs have a map of strings.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-lambda-function-environment.html
patch:
  - op: replace
    path: '/definitions/Environment/properties/Variables/patternProperties/[a-zA-Z][a-zA-Z0-9_]+/type'
    value: string
