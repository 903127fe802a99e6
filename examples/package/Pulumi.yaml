name: package-example
runtime: yaml
description: A third-party registry type as a typed resource, beside a built-in one.

# First run: pulumi package add aws-native@1.89.1000 -- --name acme ./schemas
resources:
  alerts:
    type: aws-native:sns:Topic
  shop:
    type: acme:acmestatus:Monitor
    properties:
      targetUrl: https://shop.example.com/health
      intervalSeconds: 60
      alert:
        topicArn: ${alerts.topicArn}
        severity: critical

outputs:
  interval:
    fn::invoke:
      function: acme:acmestatus:getMonitor
      arguments:
        id: ${shop.id}
      return: intervalSeconds
