namespace: MediaPackageV2
arn: mediapackagev2
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ChannelGroup: "arn:{partition}:mediapackagev2:{region}:{account}:channelGroup/{ChannelGroupName}"
