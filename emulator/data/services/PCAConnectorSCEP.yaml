namespace: PCAConnectorSCEP
arn: pca-connector-scep
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Connector: "arn:{partition}:pca-connector-scep:{region}:{account}:connector/{ConnectorId}"
