namespace: SNS
arns: # the service authorization reference
  Topic: "arn:{partition}:sns:{region}:{account}:{TopicName}"
types:
  Subscription:
    reason: "ARNs consist of the ARN of the topic and a UUID (SNS API reference)."
    values:
      /properties/Arn: "{TopicArn}:{uuid}"
  Topic:
    reason: "Topic ARNs end with the bare name."
    values:
      /properties/TopicName: "Topic-{lower:12}"
      /properties/TopicArn: "arn:{partition}:sns:{region}:{account}:{TopicName}"
