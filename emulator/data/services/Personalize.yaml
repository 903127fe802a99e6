namespace: Personalize
arn: personalize
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Dataset: "arn:{partition}:personalize:{region}:{account}:dataset/{ResourceId}"
  DatasetGroup: "arn:{partition}:personalize:{region}:{account}:dataset-group/{ResourceId}"
  EventTracker: "arn:{partition}:personalize:{region}:{account}:event-tracker/{ResourceId}"
  MetricAttribution: "arn:{partition}:personalize:{region}:{account}:metric-attribution/{ResourceId}"
  Schema: "arn:{partition}:personalize:{region}:{account}:schema/{ResourceId}"
  Solution: "arn:{partition}:personalize:{region}:{account}:solution/{ResourceId}"
