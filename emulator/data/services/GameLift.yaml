namespace: GameLift
arns: # the service authorization reference
  Alias: "arn:{partition}:gamelift:{region}::alias/{AliasId}"
  Build: "arn:{partition}:gamelift:{region}:{account}:build/{BuildId}"
  ContainerFleet: "arn:{partition}:gamelift:{region}:{account}:containerfleet/{FleetId}"
  ContainerGroupDefinition: "arn:{partition}:gamelift:{region}:{account}:containergroupdefinition/{Name}"
  Fleet: "arn:{partition}:gamelift:{region}:{account}:fleet/{FleetId}"
  GameServerGroup: "arn:{partition}:gamelift:{region}:{account}:gameservergroup/{GameServerGroupName}"
  GameSessionQueue: "arn:{partition}:gamelift:{region}:{account}:gamesessionqueue/{GameSessionQueueName}"
  Location: "arn:{partition}:gamelift:{region}:{account}:location/{LocationId}"
  MatchmakingConfiguration: "arn:{partition}:gamelift:{region}:{account}:matchmakingconfiguration/{MatchmakingConfigurationName}"
  MatchmakingRuleSet: "arn:{partition}:gamelift:{region}:{account}:matchmakingruleset/{MatchmakingRuleSetName}"
  Script: "arn:{partition}:gamelift:{region}:{account}:script/{ScriptId}"
types:
  Build:
    reason: "The schema of AWS::GameLift::Fleet requires this format of a reference."
    values:
      /properties/BuildId: "build-{uuid}"
      /properties/BuildArn: "arn:{partition}:gamelift:{region}:{account}:build/{BuildId}"
