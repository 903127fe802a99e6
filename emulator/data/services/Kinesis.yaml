namespace: Kinesis
arns: # the service authorization reference
  Channel: "arn:{partition}:kinesis:{region}:{account}:channel/{ChannelId}"
  Stream: "arn:{partition}:kinesis:{region}:{account}:stream/{StreamName}"
types:
  Stream:
    reason: "Stream ARNs as the Kinesis developer guide shows them."
    values:
      /properties/Arn: "arn:{partition}:kinesis:{region}:{account}:stream/{Name}"
  StreamConsumer:
    reason: "ARNs consist of the ARN of the stream, the name and the creation time (Kinesis API reference)."
    values:
      /properties/ConsumerARN: "{StreamARN}/consumer/{ConsumerName}:{epoch}"
      /properties/ConsumerStatus: "ACTIVE"
