title: Allow only HTTPS within a VPC
types: [ec2:SecurityGroup]
edits:
  - { from: HTTPS within the VPC, to: Internal HTTPS }
steps: { web: replace }
---
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  web:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: HTTPS within the VPC
      vpcId: ${vpc.id}
      securityGroupIngress:
        - ipProtocol: tcp
          fromPort: 443
          toPort: 443
          cidrIp: 10.0.0.0/16
      securityGroupEgress:
        - ipProtocol: tcp
          fromPort: 443
          toPort: 443
          cidrIp: 10.0.0.0/16
