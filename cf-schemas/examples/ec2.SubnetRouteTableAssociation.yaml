# Give a subnet its own route table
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
