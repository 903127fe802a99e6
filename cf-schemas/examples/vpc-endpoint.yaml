title: Reach S3 without an internet gateway
types: [ec2:VpcEndpoint]
edits:
  - { from: "}.s3", to: "}.dynamodb" }
steps: { endpoint: replace }
---
variables:
  current:
    fn::invoke:
      function: aws-native:index:getRegion
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  routeTable:
    type: aws-native:ec2:RouteTable
    properties:
      vpcId: ${vpc.id}
  endpoint:
    type: aws-native:ec2:VpcEndpoint
    properties:
      vpcId: ${vpc.id}
      vpcEndpointType: Gateway
      serviceName: com.amazonaws.${current.region}.s3
      routeTableIds:
        - ${routeTable.id}
