# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Kinesis
types:
  Stream:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-kinesis-stream.html
    defaults:
      - { path: /properties/RetentionPeriodHours, value: 24 }
