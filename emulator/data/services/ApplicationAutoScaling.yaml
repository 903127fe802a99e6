namespace: ApplicationAutoScaling
arn: application-autoscaling
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ScalableTarget: "arn:{partition}:application-autoscaling:{region}:{account}:scalable-target/{ResourceId}"
types:
  ScalingPolicy:
    reason: "ARNs contain a UUID, the scaled resource and the policy name, and a target's ID contains the resource, the dimension and the namespace (Application Auto Scaling API reference)."
    values:
      /properties/ResourceId: "{first:ScalingTargetId}"
      /properties/ScalableDimension: "{second:ScalingTargetId}"
      /properties/ServiceNamespace: "{third:ScalingTargetId}"
      /properties/Arn: "arn:{partition}:autoscaling:{region}:{account}:scalingPolicy:{uuid}:resource/{ServiceNamespace|ecs}/{ResourceId|target}:policyName/{PolicyName}"
