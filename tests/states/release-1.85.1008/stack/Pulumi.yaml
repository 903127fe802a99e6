name: shop
runtime: yaml
resources:
  table:
    type: aws-native:dynamodb:Table
    properties:
      tableName: orders
      billingMode: PAY_PER_REQUEST
      attributeDefinitions: [{attributeName: id, attributeType: S}]
      keySchema: [{attributeName: id, keyType: HASH}]
  queue:
    type: aws-native:sqs:Queue
    properties:
      visibilityTimeout: 60
  role:
    type: aws-native:iam:Role
    properties:
      roleName: worker
      assumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  flow:
    type: aws-native:stepfunctions:StateMachine
    properties:
      stateMachineName: flow
      roleArn: ${role.arn}
      definition: {StartAt: Done, States: {Done: {Type: Succeed}}}
  policy:
    type: aws-native:s3tables:TableBucketPolicy
    properties:
      tableBucketArn: arn:aws:s3tables:eu-west-1:123456789012:bucket/orders
      resourcePolicy:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {AWS: "123456789012"}, Action: "s3tables:GetTable", Resource: "*"}]
