title: Let one topic send messages to a queue
types: [sqs:QueueInlinePolicy]
edits:
  - { from: ArnEquals, to: ArnLike }
steps: { queuePolicy: update }
---
resources:
  topic:
    type: aws-native:sns:Topic
  queue:
    type: aws-native:sqs:Queue
  queuePolicy:
    type: aws-native:sqs:QueueInlinePolicy
    properties:
      queue: ${queue.queueUrl}
      policyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: sns.amazonaws.com
            Action: sqs:SendMessage
            Resource: ${queue.arn}
            Condition:
              ArnEquals:
                aws:SourceArn: ${topic.topicArn}
