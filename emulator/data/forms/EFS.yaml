# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: EFS
types:
  FileSystem:
    reason: "The type's documentation states the defaults. KMS keys are stored as ARNs."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-efs-filesystem.html
    defaults:
      - { path: /properties/PerformanceMode, value: "generalPurpose" }
      - { path: /properties/ThroughputMode, value: "bursting" }
    normalize:
      - { path: /properties/KmsKeyId, to: key-arn }
