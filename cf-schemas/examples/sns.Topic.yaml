# An encrypted topic
resources:
  orders:
    type: aws-native:sns:Topic
    properties:
      displayName: Orders
      kmsMasterKeyId: alias/aws/sns
