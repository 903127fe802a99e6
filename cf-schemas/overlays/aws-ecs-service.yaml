# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::ECS::Service
reason: >-
  cfn-lint forbids a Role beside a network configuration, but AWS returns its service-linked role there. An import would
  omit the network configuration.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-ecs-service.html
patch:
  - { op: test, path: /allOf/14/not/allOf/1, value: { required: [Role] } }
  - { op: remove, path: /allOf/14 }
