namespace: KinesisFirehose
arn: firehose
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  DeliveryStream: "arn:{partition}:firehose:{region}:{account}:deliverystream/{DeliveryStreamName}"
