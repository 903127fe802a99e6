# A NAT gateway in an existing public subnet
config:
  publicSubnetId:
    type: string
resources:
  address:
    type: aws-native:ec2:Eip
    properties:
      domain: vpc
  natGateway:
    type: aws-native:ec2:NatGateway
    properties:
      subnetId: ${publicSubnetId}
      allocationId: ${address.allocationId}
