# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::QuickSight::DataSet
reason: >-
  cfn-lint lacks a value of UseAs that the published SDK has.
link: https://pypi.org/project/pulumi-aws-native/1.84.0/
patch:
  - op: test
    path: /definitions/DataSetUseAs/enum
    value: [RLS_RULES]
  - op: add
    path: /definitions/DataSetUseAs/enum/-
    value: CATALOG
