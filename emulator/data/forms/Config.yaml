# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Config
types:
  ConfigRule:
    reason: "Reads return the normalized value."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-config-configrule.html
    normalize:
      - { path: /properties/InputParameters, to: json-object }
