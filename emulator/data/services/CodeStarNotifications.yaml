namespace: CodeStarNotifications
arn: codestar-notifications
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  NotificationRule: "arn:{partition}:codestar-notifications:{region}:{account}:notificationrule/{NotificationRuleId}"
