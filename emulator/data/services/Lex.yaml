namespace: Lex
arns: # the service authorization reference
  Bot: "arn:{partition}:lex:{region}:{account}:bot:{BotName}"
types:
  Bot:
    reason: "The schema of AWS::Chime::AppInstanceBot requires this format of a reference."
    values:
      /properties/Id: "{upper:10}"
  BotAlias:
    reason: "The schema of AWS::Chime::AppInstanceBot requires this format of a reference."
    values:
      /properties/BotAliasId: "{upper:10}"
      /properties/Arn: "arn:{partition}:lex:{region}:{account}:bot-alias/{BotId}/{BotAliasId}"
  BotVersion:
    reason: "The version number is part of the identifier, so each version of a bot needs its own."
    values:
      /properties/BotVersion: "{digits:5}"
