namespace: KinesisAnalyticsV2
arn: kinesisanalytics
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Application: "arn:{partition}:kinesisanalytics:{region}:{account}:application/{ApplicationName}"
