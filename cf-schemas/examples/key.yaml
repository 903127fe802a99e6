title: A symmetric key with yearly rotation and an alias
types: [kms:Alias, kms:Key]
edits:
  - { from: order data, to: invoices }
steps: { key: update }
---
resources:
  key:
    type: aws-native:kms:Key
    properties:
      description: Encrypts order data
      enableKeyRotation: true
  keyAlias:
    type: aws-native:kms:Alias
    properties:
      aliasName: alias/orders
      targetKeyId: ${key.keyId}
