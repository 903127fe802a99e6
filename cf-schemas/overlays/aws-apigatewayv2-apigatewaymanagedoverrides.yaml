# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::ApiGatewayV2::ApiGatewayManagedOverrides
reason: >-
  cfn-lint declares RouteSettings as untyped JSON, whose keys are sent as written. The published SDK has a map of
  objects, whose properties must be sent under their CloudFormation names.
link: https://pypi.org/project/pulumi-aws-native/1.84.0/
patch:
  - op: add
    path: /definitions/StageOverrides/properties/RouteSettings/patternProperties
    value:
      '.+': { $ref: '#/definitions/RouteSettings' }
