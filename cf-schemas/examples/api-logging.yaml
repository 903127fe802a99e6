title: Set the logging role of every REST API in the region
types: [apigateway:Account]
edits:
  - { from: "managedPolicyArns:", to: "path: /logging/\n      managedPolicyArns:" }
steps: { role: replace, account: update }
---
resources:
  role:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: apigateway.amazonaws.com
            Action: sts:AssumeRole
      managedPolicyArns:
        - arn:aws:iam::aws:policy/service-role/AmazonAPIGatewayPushToCloudWatchLogs
  account:
    type: aws-native:apigateway:Account
    properties:
      cloudWatchRoleArn: ${role.arn}
