title: A log group that retains events for 30 days
types: [logs:LogGroup]
edits:
  - { from: "30", to: "90" }
steps: { logGroup: update }
---
resources:
  logGroup:
    type: aws-native:logs:LogGroup
    properties:
      retentionInDays: 30
