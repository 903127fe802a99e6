namespace: PCAConnectorAD
arn: pca-connector-ad
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Connector: "arn:{partition}:pca-connector-ad:{region}:{account}:connector/{ConnectorId}"
  DirectoryRegistration: "arn:{partition}:pca-connector-ad:{region}:{account}:directory-registration/{DirectoryId}"
