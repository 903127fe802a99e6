# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Lambda
types:
  EventSourceMapping:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-lambda-eventsourcemapping.html
    defaults:
      - { path: /properties/Enabled, value: true }
      - { path: /properties/MaximumRetryAttempts, value: -1, when: { path: /properties/StartingPosition, present: true } }
  Function:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-lambda-function.html
    defaults:
      - { path: /properties/MemorySize, value: 128 }
      - { path: /properties/Timeout, value: 3 }
      - { path: /properties/Architectures, value: ["x86_64"] }
      - { path: /properties/EphemeralStorage, value: {"Size": 512} }
  Url:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-lambda-url.html
    defaults:
      - { path: /properties/InvokeMode, value: "BUFFERED" }
