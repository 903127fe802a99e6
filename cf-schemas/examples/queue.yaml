title: A queue with a dead-letter queue
types: [sqs:Queue]
edits:
  - { from: "Timeout: 60", to: "Timeout: 120" }
steps: { orders: update }
---
resources:
  deadLetters:
    type: aws-native:sqs:Queue
    properties:
      messageRetentionPeriod: 1209600
  orders:
    type: aws-native:sqs:Queue
    properties:
      visibilityTimeout: 60
      redrivePolicy:
        deadLetterTargetArn: ${deadLetters.arn}
        maxReceiveCount: 5
