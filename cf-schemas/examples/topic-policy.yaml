title: Let one bucket publish notifications to a topic
types: [sns:TopicInlinePolicy]
edits:
  - { from: ArnEquals, to: ArnLike }
steps: { topicPolicy: update }
---
variables:
  account:
    fn::invoke:
      function: aws-native:index:getAccountId
resources:
  bucket:
    type: aws-native:s3:Bucket
  topic:
    type: aws-native:sns:Topic
  topicPolicy:
    type: aws-native:sns:TopicInlinePolicy
    properties:
      topicArn: ${topic.topicArn}
      policyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: s3.amazonaws.com
            Action: sns:Publish
            Resource: ${topic.topicArn}
            Condition:
              ArnEquals:
                aws:SourceArn: ${bucket.arn}
              StringEquals:
                aws:SourceAccount: ${account.accountId}
