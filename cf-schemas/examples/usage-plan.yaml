title: Limit the requests per API key to an existing stage
types: [apigateway:UsagePlan]
edits:
  - { from: "rateLimit: 10", to: "rateLimit: 15" }
steps: { plan: update }
---
config:
  restApiId:
    type: string
  stageName:
    type: string
resources:
  plan:
    type: aws-native:apigateway:UsagePlan
    properties:
      usagePlanName: basic
      apiStages:
        - apiId: ${restApiId}
          stage: ${stageName}
      throttle:
        rateLimit: 10
        burstLimit: 20
      quota:
        limit: 10000
        period: MONTH
