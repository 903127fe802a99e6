# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::AppStream::StackFleetAssociation
reason: >-
  Both properties form the identifier, and the update handler has no permission to associate a fleet,
  so a change always needs a replacement.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-appstream-stackfleetassociation.html
patch:
  - op: add
    path: /createOnlyProperties
    value: [/properties/FleetName, /properties/StackName]
  - op: add
    path: /conditionalCreateOnlyProperties
    value: []
