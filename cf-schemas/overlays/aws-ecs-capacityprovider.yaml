# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::ECS::CapacityProvider
reason: cfn-lint lacks two marks of AWS's schema.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/resource-type-schemas.html
patch:
  - op: add
    path: /createOnlyProperties/-
    value: /properties/ManagedInstancesProvider/InstanceLaunchTemplate/FipsEnabled
  - op: add
    path: /conditionalCreateOnlyProperties
    value: [/properties/ManagedInstancesProvider/InstanceLaunchTemplate/CapacityOptionType]
