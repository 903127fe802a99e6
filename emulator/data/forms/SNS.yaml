# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: SNS
types:
  Topic:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-sns-topic.html
    defaults:
      - { path: /properties/TracingConfig, value: "PassThrough" }
