# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: AppSync
types:
  GraphQLApi:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-appsync-graphqlapi.html
    defaults:
      - { path: /properties/IntrospectionConfig, value: "ENABLED" }
      - { path: /properties/Visibility, value: "GLOBAL" }
