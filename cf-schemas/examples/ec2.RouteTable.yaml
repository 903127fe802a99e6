# A route table with only the local route
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  routeTable:
    type: aws-native:ec2:RouteTable
    properties:
      vpcId: ${vpc.id}
