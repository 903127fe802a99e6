namespace: CloudWatch
arns: # the service authorization reference
  Alarm: "arn:{partition}:cloudwatch:{region}:{account}:alarm:{AlarmName}"
  AlarmMuteRule: "arn:{partition}:cloudwatch:{region}:{account}:alarm-mute-rule:{AlarmMuteRuleName}"
  CompositeAlarm: "arn:{partition}:cloudwatch:{region}:{account}:alarm:{AlarmName}"
  Dashboard: "arn:{partition}:cloudwatch::{account}:dashboard/{DashboardName}"
  InsightRule: "arn:{partition}:cloudwatch:{region}:{account}:insight-rule/{InsightRuleName}"
  MetricStream: "arn:{partition}:cloudwatch:{region}:{account}:metric-stream/{MetricStreamName}"
types:
  MetricStream:
    reason: "A stream runs once it is created (CloudWatch API reference)."
    values:
      /properties/State: "running"
