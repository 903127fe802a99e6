# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: SQS
types:
  Queue:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-sqs-queue.html
    defaults:
      - { path: /properties/DelaySeconds, value: 0 }
      - { path: /properties/MaximumMessageSize, value: 1048576 }
      - { path: /properties/MessageRetentionPeriod, value: 345600 }
      - { path: /properties/ReceiveMessageWaitTimeSeconds, value: 0 }
      - { path: /properties/VisibilityTimeout, value: 30 }
      - { path: /properties/SqsManagedSseEnabled, value: true, when: { path: /properties/KmsMasterKeyId, absent: true } }
