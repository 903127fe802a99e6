name: network
runtime: yaml
description: A VPC with a public subnet in each of two Availability Zones.

config:
  cidrBlock:
    type: string
    default: 10.20.0.0/16

variables:
  zones:
    fn::invoke:
      function: aws-native:getAzs
      return: azs
  subnetBlocks:
    fn::invoke:
      function: aws-native:cidr
      arguments:
        ipBlock: ${cidrBlock}
        count: 2
        cidrBits: 8
      return: subnets

resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: ${cidrBlock}
      enableDnsHostnames: true

  gateway:
    type: aws-native:ec2:InternetGateway

  gatewayAttachment:
    type: aws-native:ec2:VpcGatewayAttachment
    properties:
      vpcId: ${vpc.vpcId}
      internetGatewayId: ${gateway.internetGatewayId}

  routeTable:
    type: aws-native:ec2:RouteTable
    properties:
      vpcId: ${vpc.vpcId}

  defaultRoute:
    type: aws-native:ec2:Route
    properties:
      routeTableId: ${routeTable.routeTableId}
      destinationCidrBlock: 0.0.0.0/0
      gatewayId: ${gatewayAttachment.internetGatewayId}

  subnetA:
    type: aws-native:ec2:Subnet
    properties:
      vpcId: ${vpc.vpcId}
      availabilityZone: ${zones[0]}
      cidrBlock: ${subnetBlocks[0]}

  subnetARoutes:
    type: aws-native:ec2:SubnetRouteTableAssociation
    properties:
      subnetId: ${subnetA.subnetId}
      routeTableId: ${routeTable.routeTableId}

  subnetB:
    type: aws-native:ec2:Subnet
    properties:
      vpcId: ${vpc.vpcId}
      availabilityZone: ${zones[1]}
      cidrBlock: ${subnetBlocks[1]}

  subnetBRoutes:
    type: aws-native:ec2:SubnetRouteTableAssociation
    properties:
      subnetId: ${subnetB.subnetId}
      routeTableId: ${routeTable.routeTableId}

outputs:
  vpcId: ${vpc.vpcId}
  subnets:
    - ${subnetA.cidrBlock} in ${subnetA.availabilityZone}
    - ${subnetB.cidrBlock} in ${subnetB.availabilityZone}
