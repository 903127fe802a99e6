namespace: CustomerProfiles
arn: profile
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Domain: "arn:{partition}:profile:{region}:{account}:domains/{DomainName}"
