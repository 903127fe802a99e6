namespace: AutoScalingPlans
arn: autoscaling-plans
reason: "The service segment of ARNs comes from the service authorization reference."
