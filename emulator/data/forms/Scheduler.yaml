# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Scheduler
types:
  Schedule:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-scheduler-schedule.html
    defaults:
      - { path: /properties/GroupName, value: "default" }
