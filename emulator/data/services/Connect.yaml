namespace: Connect
arn: connect
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Instance: "arn:{partition}:connect:{region}:{account}:instance/{InstanceId}"
  PhoneNumber: "arn:{partition}:connect:{region}:{account}:phone-number/{PhoneNumberId}"
  TrafficDistributionGroup: "arn:{partition}:connect:{region}:{account}:traffic-distribution-group/{TrafficDistributionGroupId}"
