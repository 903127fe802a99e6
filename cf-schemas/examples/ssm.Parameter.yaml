# A setting that is not secret
resources:
  logLevel:
    type: aws-native:ssm:Parameter
    properties:
      name: /orders/log-level
      type: String
      value: info
