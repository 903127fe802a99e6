# A queue with a dead-letter queue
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
