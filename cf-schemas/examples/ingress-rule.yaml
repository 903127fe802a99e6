title: Let one security group reach another on the PostgreSQL port
types: [ec2:SecurityGroupIngress]
edits:
  - { from: "toPort: 5432", to: "toPort: 5433" }
steps: { postgres: replace }
---
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  servers:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: Application servers
      vpcId: ${vpc.id}
  database:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: Database
      vpcId: ${vpc.id}
  postgres:
    type: aws-native:ec2:SecurityGroupIngress
    properties:
      groupId: ${database.groupId}
      sourceSecurityGroupId: ${servers.groupId}
      ipProtocol: tcp
      fromPort: 5432
      toPort: 5432
