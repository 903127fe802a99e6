title: A NAT gateway with a static address, in an existing public subnet
types: [ec2:Eip, ec2:NatGateway]
edits:
  - { from: "domain: vpc", to: "domain: vpc\n      tags: [{key: team, value: network}]" }
steps: { address: update }
---
config:
  publicSubnetId:
    type: string
resources:
  address:
    type: aws-native:ec2:Eip
    properties:
      domain: vpc
  natGateway:
    type: aws-native:ec2:NatGateway
    properties:
      subnetId: ${publicSubnetId}
      allocationId: ${address.allocationId}
