namespace: NeptuneGraph
arn: neptune-graph
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Graph: "arn:{partition}:neptune-graph:{region}:{account}:graph/{ResourceId}"
  GraphSnapshot: "arn:{partition}:neptune-graph:{region}:{account}:graph-snapshot/{ResourceId}"
types:
  Graph:
    reason: "The schema of AWS::NeptuneGraph::PrivateGraphEndpoint requires this format of a reference."
    values:
      /properties/GraphId: "g-{lower:10}"
