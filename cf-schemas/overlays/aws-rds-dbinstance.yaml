# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::RDS::DBInstance
reason: >-
  cfn-lint forbids StorageThroughput beside gp2, but AWS returns 0 there, and so a program from an import has it.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-rds-dbinstance.html
patch:
  - { op: test, path: /allOf/5/not/required, value: [StorageType, StorageThroughput] }
  - { op: remove, path: /allOf/5 }
