# A function with inline code that writes to its own log group
resources:
  logGroup:
    type: aws-native:logs:LogGroup
    properties:
      retentionInDays: 30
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
        - policyName: write-logs
          policyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action:
                  - logs:CreateLogStream
                  - logs:PutLogEvents
                Resource: ${logGroup.arn}
  greeter:
    type: aws-native:lambda:Function
    properties:
      runtime: python3.13
      handler: index.handler
      role: ${role.arn}
      code:
        zipFile: |
          def handler(event, context):
              return 'Hello'
      loggingConfig:
        logGroup: ${logGroup.id}
