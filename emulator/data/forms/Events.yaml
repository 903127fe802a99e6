# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Events
types:
  ApiDestination:
    reason: "Reads return a default rate of 300."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-events-apidestination.html
    defaults:
      - { path: /properties/InvocationRateLimitPerSecond, value: 300 }
  Rule:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-events-rule.html
    defaults:
      - { path: /properties/EventBusName, value: "default" }
    normalize:
      - { path: /properties/EventPattern, to: json-object }
