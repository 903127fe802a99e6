namespace: CodeStarConnections
arn: codestar-connections
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Connection: "arn:{partition}:codestar-connections:{region}:{account}:connection/{ConnectionId}"
  RepositoryLink: "arn:{partition}:codestar-connections:{region}:{account}:repository-link/{RepositoryLinkId}"
