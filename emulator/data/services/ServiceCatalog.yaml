namespace: ServiceCatalog
arn: catalog
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  CloudFormationProduct: "arn:{partition}:catalog:{region}:{account}:product/{PortfolioId}"
  CloudFormationProvisionedProduct: "arn:{partition}:catalog:{region}:{account}:product/{PortfolioId}"
  Portfolio: "arn:{partition}:catalog:{region}:{account}:portfolio/{PortfolioId}"
