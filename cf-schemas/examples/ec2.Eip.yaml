# A static public IPv4 address
resources:
  address:
    type: aws-native:ec2:Eip
    properties:
      domain: vpc
