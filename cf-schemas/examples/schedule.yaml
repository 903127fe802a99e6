title: Send a message to a queue every hour
types: [events:Rule]
edits:
  - { from: 1 hour, to: 2 hours }
steps: { hourly: update }
---
resources:
  queue:
    type: aws-native:sqs:Queue
  hourly:
    type: aws-native:events:Rule
    properties:
      scheduleExpression: rate(1 hour)
      targets:
        - id: queue
          arn: ${queue.arn}
  queuePolicy:
    type: aws-native:sqs:QueueInlinePolicy
    properties:
      queue: ${queue.queueUrl}
      policyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: events.amazonaws.com
            Action: sqs:SendMessage
            Resource: ${queue.arn}
            Condition:
              ArnEquals:
                aws:SourceArn: ${hourly.arn}
