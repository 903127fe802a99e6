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
