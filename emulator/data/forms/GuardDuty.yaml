# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: GuardDuty
types:
  Detector:
    reason: "Reads return a default frequency."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-guardduty-detector.html
    defaults:
      - { path: /properties/FindingPublishingFrequency, value: "SIX_HOURS" }
