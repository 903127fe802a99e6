namespace: ApplicationSignals
arn: application-signals
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ServiceLevelObjective: "arn:{partition}:application-signals:{region}:{account}:slo/{SloName}"
