title: A VPC with DNS host names
types: [ec2:Vpc]
edits:
  - { from: "Hostnames: true", to: "Hostnames: false" }
steps: { vpc: update }
---
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
      enableDnsSupport: true
      enableDnsHostnames: true
