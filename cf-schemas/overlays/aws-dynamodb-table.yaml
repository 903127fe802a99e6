# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::DynamoDB::Table
reason: >-
  cfn-lint made the definition KeySchema a list with positional rules and properties beside them, so
  that the list is lowered as an object and its elements' names are not converted. Published SDKs have a
  list of the object type KeySchema, or free-form JSON at the top.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-dynamodb-table-keyschema.html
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
    path: /properties/KeySchema/oneOf/0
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
