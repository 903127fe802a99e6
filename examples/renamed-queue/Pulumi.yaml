name: shop
runtime: yaml
resources:
  orders:
    type: aws-native:sqs:Queue
    properties:
      queueName: orders
