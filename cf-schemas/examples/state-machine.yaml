title: A workflow that sends its input to a queue
types: [stepfunctions:StateMachine]
edits:
  - { from: "MessageBody.$: $", to: "MessageBody.$: $.order" }
steps: { workflow: update }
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
              Service: states.amazonaws.com
            Action: sts:AssumeRole
      policies:
        - policyName: send-messages
          policyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: sqs:SendMessage
                Resource: ${queue.arn}
  workflow:
    type: aws-native:stepfunctions:StateMachine
    properties:
      roleArn: ${role.arn}
      definitionString:
        fn::toJSON:
          StartAt: Send
          States:
            Send:
              Type: Task
              Resource: arn:aws:states:::sqs:sendMessage
              Parameters:
                QueueUrl: ${queue.queueUrl}
                MessageBody.$: $
              End: true
