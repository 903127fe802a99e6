# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: EC2
types:
  Instance:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-instance.html
    defaults:
      - { path: /properties/SourceDestCheck, value: true }
  NatGateway:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-natgateway.html
    defaults:
      - { path: /properties/ConnectivityType, value: "public" }
  SecurityGroup:
    reason: "A group without egress rules gets the default rule that allows all traffic."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-securitygroup.html
    defaults:
      - { path: /properties/SecurityGroupEgress, value: [{"CidrIp": "0.0.0.0/0", "IpProtocol": "-1", "FromPort": -1, "ToPort": -1}] }
  Subnet:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-subnet.html
    defaults:
      - { path: /properties/MapPublicIpOnLaunch, value: false }
      - { path: /properties/AssignIpv6AddressOnCreation, value: false }
  VPC:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-vpc.html
    defaults:
      - { path: /properties/EnableDnsSupport, value: true }
      - { path: /properties/EnableDnsHostnames, value: false }
      - { path: /properties/InstanceTenancy, value: "default" }
  VPCEndpoint:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-vpcendpoint.html
    defaults:
      - { path: /properties/VpcEndpointType, value: "Gateway" }
  Volume:
    reason: "The type's documentation states the defaults. KMS keys are stored as ARNs."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-volume.html
    defaults:
      - { path: /properties/VolumeType, value: "gp2" }
    normalize:
      - { path: /properties/KmsKeyId, to: key-arn }
