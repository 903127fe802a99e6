# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Batch
types:
  ComputeEnvironment:
    reason: "Reads return the normalized value."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-batch-computeenvironment.html
    normalize:
      - { path: /properties/Type, to: upper }
  JobDefinition:
    reason: "Reads return the normalized value."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-batch-jobdefinition.html
    normalize:
      - { path: /properties/Type, to: lower }
