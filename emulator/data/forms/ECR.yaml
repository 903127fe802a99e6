# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: ECR
types:
  Repository:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ecr-repository.html
    defaults:
      - { path: /properties/ImageTagMutability, value: "MUTABLE" }
