title: A role that lets a function send messages to one queue
types: [iam:Role]
edits:
  - { from: sqs:SendMessage, to: sqs:ReceiveMessage }
steps: { role: update }
---
resources:
  queue:
    type: aws-native:sqs:Queue
  role:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: lambda.amazonaws.com
            Action: sts:AssumeRole
      policies:
        - policyName: send-messages
          policyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: sqs:SendMessage
                Resource: ${queue.arn}
