# Attach an internet gateway to a VPC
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
