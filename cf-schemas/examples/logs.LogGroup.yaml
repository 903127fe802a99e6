# A log group that retains events for 30 days
resources:
  logGroup:
    type: aws-native:logs:LogGroup
    properties:
      retentionInDays: 30
