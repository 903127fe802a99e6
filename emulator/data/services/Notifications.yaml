namespace: Notifications
arns: # the service authorization reference
  NotificationConfiguration: "arn:{partition}:notifications::{account}:configuration/{NotificationConfigurationId}"
types:
  ManagedNotificationAdditionalChannelAssociation:
    reason: "The list input matches the property name except for a prefix, and no other property is a configuration ARN."
    list-inputs: { NotificationConfigurationArn: ManagedNotificationConfigurationArn }
