title: A private Amazon Linux instance that is not replaced when a new image appears
types: [ec2:Instance]
edits:
  - { from: "instanceType:", to: "monitoring: true\n      instanceType:" }
steps: { server: update }
---
variables:
  image:
    fn::invoke:
      function: aws-native:ec2:getAmi
      arguments:
        owners:
          - amazon
        mostRecent: true
        filters:
          - name: name
            values:
              - al2023-ami-2023.*-arm64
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
  server:
    type: aws-native:ec2:Instance
    properties:
      imageId: ${image.id}
      instanceType: t4g.micro
      subnetId: ${subnet.id}
      metadataOptions:
        httpTokens: required
    options:
      ignoreChanges:
        - imageId
