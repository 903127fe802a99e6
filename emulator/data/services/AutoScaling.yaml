namespace: AutoScaling
types:
  AutoScalingGroup:
    reason: "ARNs contain a UUID and the name (service authorization reference)."
    values:
      /properties/AutoScalingGroupARN: "arn:{partition}:autoscaling:{region}:{account}:autoScalingGroup:{uuid}:autoScalingGroupName/{AutoScalingGroupName}"
  ScalingPolicy:
    reason: "ARNs contain a UUID and the group and policy names (Auto Scaling API reference)."
    values:
      /properties/PolicyName: "ScalingPolicy-{lower:12}"
      /properties/Arn: "arn:{partition}:autoscaling:{region}:{account}:scalingPolicy:{uuid}:autoScalingGroupName/{AutoScalingGroupName}:policyName/{PolicyName}"
  ScheduledAction:
    reason: "CloudFormation generates the name, so a group can have several actions (CloudFormation template reference)."
    values:
      /properties/ScheduledActionName: "ScheduledAction-{lower:12}"
