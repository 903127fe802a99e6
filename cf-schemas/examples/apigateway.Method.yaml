# Forward signed requests to an HTTP backend
resources:
  api:
    type: aws-native:apigateway:RestApi
    properties:
      name: orders
  rootMethod:
    type: aws-native:apigateway:Method
    properties:
      restApiId: ${api.restApiId}
      resourceId: ${api.rootResourceId}
      httpMethod: GET
      authorizationType: AWS_IAM
      integration:
        type: HTTP_PROXY
        integrationHttpMethod: GET
        uri: https://example.com/
