namespace: EntityResolution
arn: entityresolution
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  IdMappingWorkflow: "arn:{partition}:entityresolution:{region}:{account}:idmappingworkflow/{WorkflowName}"
  IdNamespace: "arn:{partition}:entityresolution:{region}:{account}:idnamespace/{IdNamespaceName}"
  MatchingWorkflow: "arn:{partition}:entityresolution:{region}:{account}:matchingworkflow/{WorkflowName}"
  SchemaMapping: "arn:{partition}:entityresolution:{region}:{account}:schemamapping/{SchemaName}"
