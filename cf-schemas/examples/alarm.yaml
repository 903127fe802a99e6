title: Notify a topic when a function fails
types: [cloudwatch:Alarm]
edits:
  - { from: "threshold: 0", to: "threshold: 5" }
steps: { failures: update }
---
config:
  functionName:
    type: string
resources:
  topic:
    type: aws-native:sns:Topic
  failures:
    type: aws-native:cloudwatch:Alarm
    properties:
      namespace: AWS/Lambda
      metricName: Errors
      dimensions:
        - name: FunctionName
          value: ${functionName}
      statistic: Sum
      period: 300
      evaluationPeriods: 1
      comparisonOperator: GreaterThanThreshold
      threshold: 0
      treatMissingData: notBreaching
      alarmActions:
        - ${topic.topicArn}
