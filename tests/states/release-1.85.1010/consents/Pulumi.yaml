name: shop
runtime: yaml
resources:
  table:
    type: aws-native:dynamodb:Table
    properties: {"tableName": "orders", "attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}], "billingMode": "PAY_PER_REQUEST", "keySchema": [{"attributeName": "id", "keyType": "HASH"}]}
  queue:
    type: aws-native:sqs:Queue
    properties: {"queueName": "jobs"}
  triggered:
    type: aws-native:sqs:Queue
    properties: {"queueName": "events"}
    options: {"replacementTrigger": "second", "deleteBeforeReplace": true}
