# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::DynamoDB::GlobalTable
reason: >-
  cfn-lint made the definition KeySchema a list with positional rules, so that its element type lost
  its name. Published SDKs have a list of the object type KeySchema in three places.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-dynamodb-globaltable-keyschema.html
patch:
  - op: replace
    path: /definitions/KeySchema
    value:
      type: object
      additionalProperties: false
      properties:
        AttributeName: { type: string, minLength: 1, maxLength: 255 }
        KeyType: { type: string, enum: [HASH, RANGE] }
      required: [KeyType, AttributeName]
  - op: replace
    path: /properties/KeySchema
    value:
      type: array
      uniqueItems: true
      minItems: 1
      maxItems: 2
      items: { $ref: '#/definitions/KeySchema' }
  - op: replace
    path: /definitions/GlobalSecondaryIndex/properties/KeySchema/items
    value: { $ref: '#/definitions/KeySchema' }
  - op: replace
    path: /definitions/LocalSecondaryIndex/properties/KeySchema
    value:
      type: array
      uniqueItems: true
      minItems: 2
      maxItems: 2
      items: { $ref: '#/definitions/KeySchema' }
