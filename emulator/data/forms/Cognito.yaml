# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Cognito
types:
  UserPool:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cognito-userpool.html
    defaults:
      - { path: /properties/UserPoolTier, value: "ESSENTIALS" }
