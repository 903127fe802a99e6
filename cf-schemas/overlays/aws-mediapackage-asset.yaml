# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::MediaPackage::Asset
reason: >-
  Both members of an egress endpoint are read-only and required, but the list is not marked. An import therefore kept a
  list of empty objects, for which Pulumi printed empty strings, and the printed program replaced the asset.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-mediapackage-asset.html
patch:
  - op: add
    path: /readOnlyProperties/-
    value: /properties/EgressEndpoints
