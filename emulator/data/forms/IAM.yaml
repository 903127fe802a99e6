# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: IAM
types:
  Group:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-iam-group.html
    defaults:
      - { path: /properties/Path, value: "/" }
  InstanceProfile:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-iam-instanceprofile.html
    defaults:
      - { path: /properties/Path, value: "/" }
  Role:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-iam-role.html
    defaults:
      - { path: /properties/MaxSessionDuration, value: 3600 }
  User:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-iam-user.html
    defaults:
      - { path: /properties/Path, value: "/" }
