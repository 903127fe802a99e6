# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::QuickSight::DataSet
reason: >-
  cfn-lint lacks a value of UseAs that the published SDK has, and has two limits that are stricter than AWS's.
link: https://pypi.org/project/pulumi-aws-native/1.84.0/
patch:
  - op: test
    path: /definitions/DataSetUseAs/enum
    value: [RLS_RULES]
  - op: add
    path: /definitions/DataSetUseAs/enum/-
    value: CATALOG
  - op: replace
    path: /definitions/CreateColumnsOperation/properties/Columns/maxItems
    value: 512
  - op: replace
    path: /definitions/DataSetColumnIdMapping/properties/TargetColumnId/maxLength
    value: 256
