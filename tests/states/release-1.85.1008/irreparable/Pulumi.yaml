name: shop
runtime: yaml
resources:
  gateway:
    type: aws-native:ec2:NatGateway
    properties:
      subnetId: subnet-0123456789abcdef0
      connectivityType: private
