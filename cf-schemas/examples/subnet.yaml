title: A private subnet with its own route table
types: [ec2:Subnet, ec2:SubnetRouteTableAssociation]
edits:
  - { from: 10.0.1.0/24, to: 10.0.2.0/24 }
steps: { subnet: replace, association: replace }
---
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  subnet:
    type: aws-native:ec2:Subnet
    properties:
      vpcId: ${vpc.id}
      cidrBlock: 10.0.1.0/24
  routeTable:
    type: aws-native:ec2:RouteTable
    properties:
      vpcId: ${vpc.id}
  association:
    type: aws-native:ec2:SubnetRouteTableAssociation
    properties:
      subnetId: ${subnet.id}
      routeTableId: ${routeTable.id}
