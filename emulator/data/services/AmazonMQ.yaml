namespace: AmazonMQ
arn: mq
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Configuration: "arn:{partition}:mq:{region}:{account}:configuration:{ConfigurationId}"
