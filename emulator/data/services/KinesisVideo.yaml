namespace: KinesisVideo
arn: kinesisvideo
reason: "The service segment of ARNs comes from the service authorization reference."
