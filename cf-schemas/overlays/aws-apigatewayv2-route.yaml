# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::ApiGatewayV2::Route
reason: >-
  AWS expects RequestParameters to be a map, but the schema gives it `items`, so every SDK has a list.
  The provider sends a list whose elements have a MapKey as that map.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-apigatewayv2-route.html
patch:
  - op: add
    path: /definitions/ParameterConstraints/properties/MapKey
    value:
      type: string
      description: >-
        The request parameter that these constraints apply to, such as `route.request.querystring.token`.
        Set it in every element: AWS expects a map with these keys.
