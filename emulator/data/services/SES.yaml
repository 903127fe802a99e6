namespace: SES
arns: # the service authorization reference
  ConfigurationSet: "arn:{partition}:ses:{region}:{account}:configuration-set/{ConfigurationSetName}"
  ContactList: "arn:{partition}:ses:{region}:{account}:contact-list/{ContactListName}"
  CustomVerificationEmailTemplate: "arn:{partition}:ses:{region}:{account}:custom-verification-email-template/{TemplateName}"
  DedicatedIpPool: "arn:{partition}:ses:{region}:{account}:dedicated-ip-pool/{DedicatedIPPool}"
  EmailIdentity: "arn:{partition}:ses:{region}:{account}:identity/{IdentityName}"
  MailManagerAddonInstance: "arn:{partition}:ses:{region}:{account}:addon-instance/{AddonInstanceId}"
  MailManagerAddonSubscription: "arn:{partition}:ses:{region}:{account}:addon-subscription/{AddonSubscriptionId}"
  MailManagerAddressList: "arn:{partition}:ses:{region}:{account}:mailmanager-address-list/{AddressListId}"
  MailManagerArchive: "arn:{partition}:ses:{region}:{account}:mailmanager-archive/{ArchiveId}"
  MailManagerIngressPoint: "arn:{partition}:ses:{region}:{account}:mailmanager-ingress-point/{IngressPointId}"
  MailManagerRelay: "arn:{partition}:ses:{region}:{account}:mailmanager-smtp-relay/{RelayId}"
  MailManagerRuleSet: "arn:{partition}:ses:{region}:{account}:mailmanager-rule-set/{RuleSetId}"
  MailManagerTrafficPolicy: "arn:{partition}:ses:{region}:{account}:mailmanager-traffic-policy/{TrafficPolicyId}"
  MultiRegionEndpoint: "arn:{partition}:ses:{region}:{account}:multi-region-endpoint/{EndpointName}"
  ReceiptFilter: "arn:{partition}:ses:{region}:{account}:receipt-filter/{ReceiptFilterName}"
  ReceiptRuleSet: "arn:{partition}:ses:{region}:{account}:receipt-rule-set/{ReceiptRuleSetName}"
  Template: "arn:{partition}:ses:{region}:{account}:template/{TemplateName}"
types:
  MailManagerRuleSet:
    reason: "The schema of AWS::SES::ConfigurationSet requires this format of a reference."
    values:
      /properties/RuleSetId: "rs-{lower:24}"
