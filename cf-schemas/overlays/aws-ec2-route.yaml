# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::EC2::Route
reason: >-
  cfn-lint allows one target, but AWS returns an internet gateway both as GatewayId and as VpcEndpointId. An import
  would break the rule, and an edit of the gateway would remove AWS's copy.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ec2-route.html
patch:
  - op: remove
    path: /requiredXor
