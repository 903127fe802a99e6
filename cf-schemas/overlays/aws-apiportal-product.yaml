# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::APIPortal::Product
reason: >-
  SDK 1.89.0 has the selection by rules, which cfn-lint has only from 1.65.0 on. Delete this file with that refresh.
link: https://github.com/pulumi/pulumi-aws-native/blob/v1.89.0/aws-cloudformation-schema/aws-apiportal-product.json
patch:
  - op: replace
    path: /definitions/ApiSelectionConfiguration/properties/ApiSelectionMode/enum
    value: [CUSTOM, RULE_BASED]
  - op: add
    path: /createOnlyProperties
    value: [/properties/ApiSelectionConfiguration/ApiSelectionMode]
  - op: add
    path: /definitions/ApiSelectionConfiguration/properties/RuleFilters
    value:
      description: The filters that select the product's Managed APIs, in the mode RULE_BASED.
      type: array
      insertionOrder: false
      minItems: 1
      maxItems: 6
      items: {$ref: "#/definitions/RuleFilter"}
  - op: add
    path: /definitions/RuleFilter
    value:
      description: A filter that selects Managed APIs by one attribute.
      type: object
      additionalProperties: false
      required: [Key, Values]
      properties:
        Key:
          description: The Managed API attribute to match on.
          type: string
          enum: [RESOURCE_ARN, HOST, METHOD, PATH, PORT, ACCOUNT]
        Values:
          description: The values to match. The filter matches when the attribute equals any of them.
          type: array
          insertionOrder: false
          minItems: 1
          items: {type: string, minLength: 1, maxLength: 4096, pattern: '^\S+$'}
