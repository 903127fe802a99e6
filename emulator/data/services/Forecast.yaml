namespace: Forecast
arn: forecast
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Dataset: "arn:{partition}:forecast:{region}:{account}:dataset/{ResourceId}"
  DatasetGroup: "arn:{partition}:forecast:{region}:{account}:dataset-group/{ResourceId}"
