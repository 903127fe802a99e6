title: A setting that is not secret
types: [ssm:Parameter]
edits:
  - { from: info, to: debug }
steps: { logLevel: update }
---
resources:
  logLevel:
    type: aws-native:ssm:Parameter
    properties:
      name: /orders/log-level
      type: String
      value: info
