# A symmetric key with yearly rotation and an alias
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
