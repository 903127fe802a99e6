title: An encrypted topic
types: [sns:Topic]
edits:
  - { from: Orders, to: Invoices }
steps: { orders: update }
---
resources:
  orders:
    type: aws-native:sns:Topic
    properties:
      displayName: Orders
      kmsMasterKeyId: alias/aws/sns
