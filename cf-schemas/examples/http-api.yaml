title: An HTTP API that routes signed requests to a function
types: [apigatewayv2:Api, apigatewayv2:Integration, apigatewayv2:Route, apigatewayv2:Stage]
edits:
  - { from: GET /orders, to: POST /orders }
  - { from: GET/orders, to: POST/orders }
steps: { ordersRoute: update, permission: replace }
---
variables:
  account:
    fn::invoke:
      function: aws-native:index:getAccountId
  current:
    fn::invoke:
      function: aws-native:index:getRegion
resources:
  role:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: lambda.amazonaws.com
            Action: sts:AssumeRole
      managedPolicyArns:
        - arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole
  greeter:
    type: aws-native:lambda:Function
    properties:
      runtime: python3.13
      handler: index.handler
      role: ${role.arn}
      code:
        zipFile: |
          def handler(event, context):
              return 'Hello'
  api:
    type: aws-native:apigatewayv2:Api
    properties:
      name: orders
      protocolType: HTTP
  backend:
    type: aws-native:apigatewayv2:Integration
    properties:
      apiId: ${api.apiId}
      integrationType: AWS_PROXY
      integrationUri: ${greeter.arn}
      payloadFormatVersion: "2.0"
  ordersRoute:
    type: aws-native:apigatewayv2:Route
    properties:
      apiId: ${api.apiId}
      routeKey: GET /orders
      authorizationType: AWS_IAM
      target: integrations/${backend.integrationId}
  stage:
    type: aws-native:apigatewayv2:Stage
    properties:
      apiId: ${api.apiId}
      stageName: prod
      autoDeploy: true
  permission:
    type: aws-native:lambda:Permission
    properties:
      functionName: ${greeter.arn}
      action: lambda:InvokeFunction
      principal: apigateway.amazonaws.com
      sourceArn: arn:aws:execute-api:${current.region}:${account.accountId}:${api.apiId}/prod/GET/orders
