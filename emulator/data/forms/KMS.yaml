# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: KMS
types:
  Key:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-kms-key.html
    defaults:
      - { path: /properties/Enabled, value: true }
      - { path: /properties/EnableKeyRotation, value: false }
