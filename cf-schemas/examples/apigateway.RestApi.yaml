# A regional REST API
resources:
  api:
    type: aws-native:apigateway:RestApi
    properties:
      name: orders
      endpointConfiguration:
        types:
          - REGIONAL
