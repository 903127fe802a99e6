# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: ApiGatewayV2
types:
  Api:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-apigatewayv2-api.html
    defaults:
      - { path: /properties/RouteSelectionExpression, value: "$request.method $request.path", when: { path: /properties/ProtocolType, is: "HTTP" } }
  Integration:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-apigatewayv2-integration.html
    defaults:
      - { path: /properties/TimeoutInMillis, value: 30000, when: { path: /properties/IntegrationType, is: "HTTP_PROXY" } }
