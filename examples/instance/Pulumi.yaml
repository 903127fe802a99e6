name: instance
runtime: yaml
description: An EC2 instance from the latest Amazon Linux image, in the default VPC.

config:
  instanceType:
    type: string
    default: t4g.nano

variables:
  image:
    fn::invoke:
      function: aws-native:ec2:getAmi
      arguments:
        owners: [amazon]
        mostRecent: true
        filters:
          - name: name
            values: [al2023-ami-2023.*]
          - name: architecture
            values: [arm64]
  network:
    fn::invoke:
      function: aws-native:ec2:getDefaultVpc

resources:
  firewall:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: HTTPS from the VPC
      vpcId: ${network.id}
      securityGroupIngress:
        - ipProtocol: tcp
          fromPort: 443
          toPort: 443
          cidrIp: ${network.cidrBlock}

  server:
    type: aws-native:ec2:Instance
    properties:
      imageId: ${image.id}
      instanceType: ${instanceType}
      subnetId: ${network.subnetIds[0]}
      securityGroupIds: ["${firewall.groupId}"]
    options:
      # Otherwise each new release of the image replaces the instance.
      ignoreChanges: [imageId]

outputs:
  instanceId: ${server.instanceId}
  latestImage: ${image.name}
