# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::CloudFormation::Stack
reason: >-
  cfn-lint allows six types for a stack parameter, because templates may use numbers; published SDKs have a map of strings.
  It also models only nested stacks, which require a template URL. Through Cloud Control, a stack has a name, a template
  body or URL, and the other properties of the published SDKs.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-cloudformation-stack.html
patch:
  - op: replace
    path: '/properties/Parameters/patternProperties/[a-zA-Z0-9]+/type'
    value: string
  - op: add
    path: /definitions/Output
    value: {"type": "object", "additionalProperties": false, "properties": {"Description": {"type": "string"}, "ExportName": {"type": "string"}, "OutputKey": {"type": "string"}, "OutputValue": {"type": "string"}}}
  - op: add
    path: /properties/Capabilities
    value: {"type": "array", "uniqueItems": false, "items": {"type": "string", "enum": ["CAPABILITY_IAM", "CAPABILITY_NAMED_IAM", "CAPABILITY_AUTO_EXPAND"]}, "description": "Acknowledges that the template makes IAM resources, names them itself, or uses macros."}
  - op: add
    path: /properties/ChangeSetId
    value: {"type": "string"}
  - op: add
    path: /properties/CreationTime
    value: {"type": "string"}
  - op: add
    path: /properties/Description
    value: {"type": "string", "minLength": 1, "maxLength": 1024, "description": "The description in the stack's template."}
  - op: add
    path: /properties/DisableRollback
    value: {"type": "boolean", "description": "Whether resources stay as they are when creating the stack fails."}
  - op: add
    path: /properties/EnableTerminationProtection
    value: {"type": "boolean", "description": "Whether the stack is protected from deletion."}
  - op: add
    path: /properties/LastUpdateTime
    value: {"type": "string"}
  - op: add
    path: /properties/Outputs
    value: {"type": "array", "uniqueItems": false, "items": {"$ref": "#/definitions/Output"}}
  - op: add
    path: /properties/ParentId
    value: {"type": "string"}
  - op: add
    path: /properties/RoleARN
    value: {"type": "string", "description": "The IAM role that CloudFormation assumes to work on the stack's resources."}
  - op: add
    path: /properties/RootId
    value: {"type": "string"}
  - op: add
    path: /properties/StackName
    value: {"type": "string"}
  - op: add
    path: /properties/StackPolicyBody
    value: {"type": "object", "description": "The policy that says which of the stack's resources an update may change."}
  - op: add
    path: /properties/StackPolicyURL
    value: {"type": "string", "description": "Where the stack policy lies, as an address in S3."}
  - op: add
    path: /properties/StackStatus
    value: {"type": "string", "enum": ["CREATE_IN_PROGRESS", "CREATE_FAILED", "CREATE_COMPLETE", "ROLLBACK_IN_PROGRESS", "ROLLBACK_FAILED", "ROLLBACK_COMPLETE", "DELETE_IN_PROGRESS", "DELETE_FAILED", "DELETE_COMPLETE", "UPDATE_IN_PROGRESS", "UPDATE_COMPLETE_CLEANUP_IN_PROGRESS", "UPDATE_COMPLETE", "UPDATE_FAILED", "UPDATE_ROLLBACK_IN_PROGRESS", "UPDATE_ROLLBACK_FAILED", "UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS", "UPDATE_ROLLBACK_COMPLETE", "REVIEW_IN_PROGRESS", "IMPORT_IN_PROGRESS", "IMPORT_COMPLETE", "IMPORT_ROLLBACK_IN_PROGRESS", "IMPORT_ROLLBACK_FAILED", "IMPORT_ROLLBACK_COMPLETE"]}
  - op: add
    path: /properties/StackStatusReason
    value: {"type": "string", "description": "Why the stack has its status."}
  - op: add
    path: /properties/TemplateBody
    value: {"type": ["object", "string"], "description": "The template, in place of its address."}
  - op: replace
    path: /required
    value: ["StackName"]
  - op: add
    path: /createOnlyProperties
    value: ["/properties/StackName"]
  - op: replace
    path: /readOnlyProperties
    value: ["/properties/StackId", "/properties/StackStatus", "/properties/CreationTime", "/properties/RootId", "/properties/ParentId", "/properties/ChangeSetId", "/properties/Outputs", "/properties/LastUpdateTime"]
  - op: replace
    path: /writeOnlyProperties
    value: ["/properties/TemplateURL", "/properties/StackPolicyURL"]
  - op: add
    path: /additionalIdentifiers
    value: [["/properties/StackName"]]
