namespace: EventSchemas
arn: schemas
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Discoverer: "arn:{partition}:schemas:{region}:{account}:discoverer/{DiscovererId}"
  Registry: "arn:{partition}:schemas:{region}:{account}:registry/{RegistryName}"
