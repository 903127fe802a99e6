title: Let one topic invoke an existing function
types: [lambda:Permission]
edits:
  - { from: "sourceArn:", to: "sourceAccount: '123456789012'\n      sourceArn:" }
steps: { permission: replace }
---
config:
  functionName:
    type: string
resources:
  topic:
    type: aws-native:sns:Topic
  permission:
    type: aws-native:lambda:Permission
    properties:
      functionName: ${functionName}
      action: lambda:InvokeFunction
      principal: sns.amazonaws.com
      sourceArn: ${topic.topicArn}
