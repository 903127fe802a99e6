# An on-demand table with point-in-time recovery
resources:
  orders:
    type: aws-native:dynamodb:Table
    properties:
      billingMode: PAY_PER_REQUEST
      attributeDefinitions:
        - attributeName: orderId
          attributeType: S
      keySchema:
        - attributeName: orderId
          keyType: HASH
      pointInTimeRecoverySpecification:
        pointInTimeRecoveryEnabled: true
