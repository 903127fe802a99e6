# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: CloudWatch
types:
  Alarm:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudwatch-alarm.html
    defaults:
      - { path: /properties/TreatMissingData, value: "missing" }
