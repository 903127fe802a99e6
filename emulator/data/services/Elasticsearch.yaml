namespace: Elasticsearch
arn: es
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Domain: "arn:{partition}:es:{region}:{account}:domain/{DomainName}"
