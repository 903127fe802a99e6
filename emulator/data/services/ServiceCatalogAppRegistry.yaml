namespace: ServiceCatalogAppRegistry
arn: servicecatalog
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Application: "arn:{partition}:servicecatalog:{region}:{account}:/applications/{ApplicationId}"
  AttributeGroup: "arn:{partition}:servicecatalog:{region}:{account}:/attribute-groups/{AttributeGroupId}"
