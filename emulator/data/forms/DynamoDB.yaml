# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: DynamoDB
types:
  Table:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-dynamodb-table.html
    defaults:
      - { path: /properties/BillingMode, value: "PROVISIONED" }
      - { path: /properties/DeletionProtectionEnabled, value: false }
