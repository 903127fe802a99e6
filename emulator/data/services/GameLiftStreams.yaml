namespace: GameLiftStreams
arn: gameliftstreams
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Application: "arn:{partition}:gameliftstreams:{region}:{account}:application/{ApplicationId}"
  StreamGroup: "arn:{partition}:gameliftstreams:{region}:{account}:streamgroup/{StreamGroupId}"
