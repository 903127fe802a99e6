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
      queueName: jobs
      visibilityTimeout: 60
