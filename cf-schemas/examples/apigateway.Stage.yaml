# Serve a deployment under a stage name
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
  apiDeployment:
    type: aws-native:apigateway:Deployment
    properties:
      restApiId: ${api.restApiId}
    options:
      dependsOn:
        - ${rootMethod}
  stage:
    type: aws-native:apigateway:Stage
    properties:
      restApiId: ${api.restApiId}
      deploymentId: ${apiDeployment.deploymentId}
      stageName: prod
