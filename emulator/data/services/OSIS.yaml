namespace: OSIS
arn: osis
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Pipeline: "arn:{partition}:osis:{region}:{account}:pipeline/{PipelineName}"
