# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: SSM
types:
  Document:
    reason: "Reads return the normalized value."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ssm-document.html
    normalize:
      - { path: /properties/Content, to: json-object }
  Parameter:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ssm-parameter.html
    defaults:
      - { path: /properties/DataType, value: "text" }
