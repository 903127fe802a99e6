# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: ECS
types:
  TaskDefinition:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ecs-taskdefinition.html
    defaults:
      - { path: /properties/NetworkMode, value: "bridge", when: { path: /properties/RequiresCompatibilities, absent: true } }
