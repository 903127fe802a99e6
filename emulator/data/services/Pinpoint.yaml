namespace: Pinpoint
arn: mobiletargeting
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  App: "arn:{partition}:mobiletargeting:{region}:{account}:apps/{AppId}"
  EmailTemplate: "arn:{partition}:mobiletargeting:{region}:{account}:templates/{TemplateName}/EMAIL"
  EventStream: "arn:{partition}:mobiletargeting:{region}:{account}:apps/{AppId}/eventstream"
  InAppTemplate: "arn:{partition}:mobiletargeting:{region}:{account}:templates/{TemplateName}/EMAIL"
  PushTemplate: "arn:{partition}:mobiletargeting:{region}:{account}:templates/{TemplateName}/EMAIL"
  SmsTemplate: "arn:{partition}:mobiletargeting:{region}:{account}:templates/{TemplateName}/EMAIL"
