title: Forward signed requests for a path to an HTTP backend
types: [apigateway:Method, apigateway:Resource]
edits:
  - { from: example.com/orders, to: example.com/v2/orders }
steps: { listOrders: update }
---
resources:
  api:
    type: aws-native:apigateway:RestApi
    properties:
      name: orders
  orders:
    type: aws-native:apigateway:Resource
    properties:
      restApiId: ${api.restApiId}
      parentId: ${api.rootResourceId}
      pathPart: orders
  listOrders:
    type: aws-native:apigateway:Method
    properties:
      restApiId: ${api.restApiId}
      resourceId: ${orders.resourceId}
      httpMethod: GET
      authorizationType: AWS_IAM
      integration:
        type: HTTP_PROXY
        integrationHttpMethod: GET
        uri: https://example.com/orders
