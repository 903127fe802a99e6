namespace: RefactorSpaces
arn: refactor-spaces
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Environment: "arn:{partition}:refactor-spaces:{region}:{account}:environment/{EnvironmentId}"
