# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::LakeFormation::TagAssociation
reason: >-
  cfn-lint declares the catalog as a string. It is an empty object in AWS's schema and in the published SDK.
link: https://pypi.org/project/pulumi-aws-native/1.84.0/
patch:
  - op: replace
    path: /definitions/CatalogResource
    value: { type: object, additionalProperties: false }
