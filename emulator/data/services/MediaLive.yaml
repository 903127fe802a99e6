namespace: MediaLive
arns: # the service authorization reference
  Channel: "arn:{partition}:medialive:{region}:{account}:channel:{ChannelId}"
  CloudWatchAlarmTemplate: "arn:{partition}:medialive:{region}:{account}:cloudwatch-alarm-template:{CloudWatchAlarmTemplateId}"
  CloudWatchAlarmTemplateGroup: "arn:{partition}:medialive:{region}:{account}:cloudwatch-alarm-template-group:{CloudWatchAlarmTemplateGroupId}"
  Cluster: "arn:{partition}:medialive:{region}:{account}:cluster:{ClusterId}"
  EventBridgeRuleTemplate: "arn:{partition}:medialive:{region}:{account}:eventbridge-rule-template:{EventBridgeRuleTemplateId}"
  EventBridgeRuleTemplateGroup: "arn:{partition}:medialive:{region}:{account}:eventbridge-rule-template-group:{EventBridgeRuleTemplateGroupId}"
  Input: "arn:{partition}:medialive:{region}:{account}:input:{InputId}"
  InputSecurityGroup: "arn:{partition}:medialive:{region}:{account}:inputSecurityGroup:{InputSecurityGroupId}"
  Multiplex: "arn:{partition}:medialive:{region}:{account}:multiplex:{MultiplexId}"
  Network: "arn:{partition}:medialive:{region}:{account}:network:{NetworkId}"
  SdiSource: "arn:{partition}:medialive:{region}:{account}:sdiSource:{SdiSourceId}"
  SignalMap: "arn:{partition}:medialive:{region}:{account}:signal-map:{SignalMapId}"
types:
  Input:
    reason: "The schema of AWS::MediaConnect::RouterOutput requires this format of a reference."
    values:
      /properties/Id: "{digits:7}"
