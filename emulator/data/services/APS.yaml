namespace: APS
arn: aps
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Scraper: "arn:{partition}:aps:{region}:{account}:scraper/{ScraperId}"
  Workspace: "arn:{partition}:aps:{region}:{account}:workspace/{WorkspaceId}"
