namespace: AppConfig
arns: # the service authorization reference
  Application: "arn:{partition}:appconfig:{region}:{account}:application/{ApplicationId}"
  DeploymentStrategy: "arn:{partition}:appconfig:{region}:{account}:deploymentstrategy/{DeploymentStrategyId}"
  ExtensionAssociation: "arn:{partition}:appconfig:{region}:{account}:extensionassociation/{ExtensionAssociationId}"
types:
  DeploymentStrategy:
    reason: "The schema of AWS::AppConfig::Deployment requires this format of a reference."
    values:
      /properties/Id: "{lower:7}"
