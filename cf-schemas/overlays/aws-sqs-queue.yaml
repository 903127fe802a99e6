# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::SQS::Queue
reason: >-
  cfn-lint restricts maxReceiveCount to an integer. AWS's schema and the published SDK leave the redrive policy
  untyped, so programs also pass the count as a string.
link: https://pypi.org/project/pulumi-aws-native/1.84.0/
patch:
  - op: replace
    path: /properties/RedrivePolicy/properties/maxReceiveCount/type
    value: [integer, string]
