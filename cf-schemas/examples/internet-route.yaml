title: A default route through an internet gateway
types: [ec2:InternetGateway, ec2:Route, ec2:RouteTable, ec2:VpcGatewayAttachment]
edits:
  - { from: 0.0.0.0/0, to: 198.51.100.0/24 }
steps: { defaultRoute: replace }
---
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  gateway:
    type: aws-native:ec2:InternetGateway
  attachment:
    type: aws-native:ec2:VpcGatewayAttachment
    properties:
      vpcId: ${vpc.id}
      internetGatewayId: ${gateway.id}
  routeTable:
    type: aws-native:ec2:RouteTable
    properties:
      vpcId: ${vpc.id}
  defaultRoute:
    type: aws-native:ec2:Route
    properties:
      routeTableId: ${routeTable.id}
      destinationCidrBlock: 0.0.0.0/0
      gatewayId: ${gateway.id}
    options:
      dependsOn:
        - ${attachment}
