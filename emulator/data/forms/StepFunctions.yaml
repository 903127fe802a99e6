# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: StepFunctions
types:
  StateMachine:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-stepfunctions-statemachine.html
    defaults:
      - { path: /properties/StateMachineType, value: "STANDARD" }
      - { path: /properties/LoggingConfiguration, value: {"Level": "OFF", "IncludeExecutionData": false} }
