namespace: GroundStation
arn: groundstation
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  DataflowEndpointGroup: "arn:{partition}:groundstation:{region}:{account}:dataflow-endpoint-group/{DataflowEndpointGroupId}"
  DataflowEndpointGroupV2: "arn:{partition}:groundstation:{region}:{account}:dataflow-endpoint-group/{DataflowEndpointGroupId}"
  MissionProfile: "arn:{partition}:groundstation:{region}:{account}:mission-profile/{MissionProfileId}"
types:
  Config:
    reason: "The schema of AWS::GroundStation::MissionProfile requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:groundstation:{region}:{account}:config/{Type|tracking}/{Id}"
