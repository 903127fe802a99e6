namespace: ResilienceHub
arn: resiliencehub
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  App: "arn:{partition}:resiliencehub:{region}:{account}:app/{AppId}"
  ResiliencyPolicy: "arn:{partition}:resiliencehub:{region}:{account}:resiliency-policy/{PolicyId}"
