title: A REST API that publishes every edit (needs Pulumi 3.208.0 or later)
types: [apigateway:Deployment, apigateway:RestApi, apigateway:Stage]
edits:
  - { from: "/orders:", to: "/invoices:" }
steps: { api: update, apiDeployment: replace, stage: update }
---
variables:
  definition:
    openapi: 3.0.1
    info:
      title: orders
      version: "1"
    paths:
      /orders:
        get:
          x-amazon-apigateway-auth:
            type: AWS_IAM
          x-amazon-apigateway-integration:
            type: http_proxy
            httpMethod: GET
            uri: https://example.com/orders
resources:
  api:
    type: aws-native:apigateway:RestApi
    properties:
      name: orders
      body: ${definition}
  apiDeployment:
    type: aws-native:apigateway:Deployment
    properties:
      restApiId: ${api.restApiId}
    options:
      # A deployment is a snapshot, so each edit needs a new one.
      replacementTrigger: ${definition}
  stage:
    type: aws-native:apigateway:Stage
    properties:
      restApiId: ${api.restApiId}
      deploymentId: ${apiDeployment.deploymentId}
      stageName: prod
