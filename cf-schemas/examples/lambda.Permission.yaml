# Let one topic invoke an existing function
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
