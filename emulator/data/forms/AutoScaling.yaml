# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: AutoScaling
types:
  AutoScalingGroup:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-autoscaling-autoscalinggroup.html
    defaults:
      - { path: /properties/Cooldown, value: "300" }
      - { path: /properties/HealthCheckType, value: "EC2" }
      - { path: /properties/HealthCheckGracePeriod, value: 0 }
