# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::ServiceCatalog::CloudFormationProduct
reason: >-
  cfn-lint declares Info as untyped JSON, whose keys are sent as written. The published SDK has an object type, so
  its loadTemplateFromUrl must be sent as LoadTemplateFromURL.
link: https://pypi.org/project/pulumi-aws-native/1.84.0/
patch:
  - op: add
    path: /definitions/ProvisioningArtifactProperties/properties/Info/properties
    value:
      ImportFromPhysicalId: { type: string }
      LoadTemplateFromURL: { type: string }
