title: An on-demand table with point-in-time recovery
types: [dynamodb:Table]
edits:
  - { from: "Enabled: true", to: "Enabled: false" }
steps: { orders: update }
---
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
