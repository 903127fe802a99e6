# Add a path to an API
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
