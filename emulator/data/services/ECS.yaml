namespace: ECS
arns: # the service authorization reference
  CapacityProvider: "arn:{partition}:ecs:{region}:{account}:capacity-provider/{CapacityProviderName}"
  Cluster: "arn:{partition}:ecs:{region}:{account}:cluster/{ClusterName}"
types:
  Cluster:
    reason: "Cluster ARNs as the ECS developer guide shows them."
    values:
      /properties/Arn: "arn:{partition}:ecs:{region}:{account}:cluster/{ClusterName}"
  Service:
    reason: "ARNs name the cluster, which is default unless specified (ECS developer guide)."
    values:
      /properties/Name: [{ value: "{ServiceName}" }, { value: "Service-{lower:12}" }]
      /properties/ServiceArn: "arn:{partition}:ecs:{region}:{account}:service/{last:Cluster|default}/{Name}"
  TaskDefinition:
    reason: "ARNs end with the family and a revision (ECS developer guide)."
    values:
      /properties/Family: "TaskDefinition-{lower:12}"
      /properties/TaskDefinitionArn: "arn:{partition}:ecs:{region}:{account}:task-definition/{Family}:{digits:6}"
