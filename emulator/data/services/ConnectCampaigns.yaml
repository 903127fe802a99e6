namespace: ConnectCampaigns
arn: connect-campaigns
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Campaign: "arn:{partition}:connect-campaigns:{region}:{account}:campaign/{CampaignId}"
