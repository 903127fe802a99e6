name: shop
runtime: yaml
resources:
  queue:
    type: aws-native:sqs:Queue
    properties: {"queueName": "jobs"}
plugins:
  providers:
    - name: aws-native
      path: .pulumi/resource-aws-native-v1.85.1010
      version: 1.85.1010+shop # lets Pulumi cache the schema
    - name: aws-native
      path: .pulumi/resource-aws-native-v1.85.1010
