namespace: ApplicationAutoScaling
arn: application-autoscaling
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ScalableTarget: "arn:{partition}:application-autoscaling:{region}:{account}:scalable-target/{ResourceId}"
