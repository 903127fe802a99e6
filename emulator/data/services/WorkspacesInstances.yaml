namespace: WorkspacesInstances
arn: workspaces-instances
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  WorkspaceInstance: "arn:{partition}:workspaces-instances:{region}:{account}:workspaceinstance/{WorkspaceInstanceId}"
