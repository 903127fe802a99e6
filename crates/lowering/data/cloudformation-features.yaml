# Features of CloudFormation that AWS's descriptions name, and their equivalents in Pulumi.
#
# A description that contains one of the `phrases` gets the `note`. A phrase is case-sensitive, has at least four bytes
# and matches whole words. A description with an `unless` string is about a service's own feature of the same name.
# A note describes Pulumi, never a handler: what a delete does is a row of cf-schemas/semantics/writes.yaml.
# The rows are model-written from a survey of the package schema; generated/tests/it/notes.rs repeats that survey.

- phrases: [DeletionPolicy, deletion policy, deletion policies, UpdateReplacePolicy, aws-attribute-deletionpolicy]
  unless: [deletion policy for the data source, deletion policy for the shared]
  note: >-
    `DeletionPolicy` and `UpdateReplacePolicy` cannot be set. The resource option `retainOnDelete` keeps a deleted or
    replaced resource in AWS, and `protect` rejects the deletion. No option requests or skips a final snapshot.
- phrases: [stack policy, stack policies]
  note: Instead of a stack policy, use the resource option `protect`, which prevents replacement and deletion.
- phrases: [DependsOn, declare a dependency, aws-attribute-dependson]
  note: Declare a dependency with the resource option `dependsOn`, or by using an output of the other resource.
- phrases: [CAPABILITY_IAM, CAPABILITY_NAMED_IAM, CAPABILITY_AUTO_EXPAND]
  note: Capabilities do not exist, so no `CAPABILITY_*` acknowledgment is needed.
- phrases: ["Ref`", "Ref]", "Ref)", 'Ref"', "Ref:", "Ref.", "Ref,", "Ref ", GetAtt]
  note: Instead of `Ref` or `Fn::GetAtt`, use the resource's output that has the value.
- phrases: ["Fn::Join", "Fn::Sub", "!Join", "!Sub"]
  note: Instead of `Fn::Join` or `Fn::Sub`, build the string with `apply` or your SDK's interpolation of outputs.
- phrases: ["Fn::ToJsonString", "Fn::Base64"]
  note: Encode JSON and Base64 in your language, or with `fn::toJSON` and `fn::toBase64` in YAML.
- phrases: ["Fn::If", "Fn::FindInMap", "Fn::Select", "Fn::Split", mappings-section-structure]
  note: Conditions, mappings and list functions are ordinary code in your language.
- phrases: ["Fn::ImportValue", cross-stack]
  note: Read another Pulumi stack with a `StackReference`, and a CloudFormation export with the function `importValue`.
- phrases: ["Fn::GetAZs", "Fn::Cidr"]
  note: Instead of `Fn::GetAZs` and `Fn::Cidr`, call the functions `getAzs` and `cidr`.
- phrases: ["AWS::Region", "AWS::AccountId", "AWS::Partition", "AWS::URLSuffix", pseudo parameter]
  unless: ["`AWS::EC2::Subnet`, `AWS::Region`"]
  note: Instead of pseudo parameters, call the functions `getRegion`, `getAccountId`, `getPartition` and `getUrlSuffix`.
- phrases: ["::NoValue"]
  note: Instead of `AWS::NoValue`, omit the input.
- phrases: [dynamic reference, dynamic references, Dynamic References, dynamic-references, dynamic parameters in the stack, "{{resolve:"]
  note: >-
    The provider does not resolve dynamic references. Use secret configuration (`pulumi config set --secret`), or the
    functions `secretsmanager.getSecretVersion` and `getSsmParameterString`.
- phrases: [NoEcho, noEcho]
  note: Instead of a `NoEcho` parameter, use secret configuration (`pulumi config set --secret`).
- phrases: [template parameter names, parameters-section-structure]
  note: Instead of template parameters, use the stack's configuration (`pulumi config`).
- phrases: [UpdatePolicy, aws-attribute-updatepolicy, UseOnlineResharding, EnableVersionUpgrade]
  note: >-
    `UpdatePolicy` has no equivalent. To get a rolling update, an instance refresh or an upgrade that depends on it,
    use the service's own API.
- phrases: [CreationPolicy, cfn-signal, cfn-init, "AWS::CloudFormation::Init"]
  note: "`CreationPolicy`, `cfn-signal` and `cfn-init` have no equivalent: the provider waits for no signal."
- phrases:
    [drift detection, Drift detection, detect drift, stack drift, as drift, avoid drift, will drift, drift state, perpetual drift]
  note: Detect drift with `pulumi refresh`, whose comparison can differ from CloudFormation's.
- phrases:
    - first creates a replacement
    - creates the new resource first
    - creates the replacement
    - then deletes the original
    - finally deletes the old
    - doesn't delete the old
    - before deleting the old
    - updates that require replacement
    - update that requires replacement
  note: >-
    A replacement deletes the old resource first, unless both can coexist. One that keeps an explicit name is
    therefore possible, and deletes first. The resource option `deleteBeforeReplace` overrides the order.
- phrases: [Update requires, using-cfn-updating-stacks-update-behaviors]
  note: "`pulumi preview` shows whether a change is planned as an update or a replacement, but not whether it interrupts service."
- phrases:
    - roll back the stack
    - rolls back the stack
    - stack rollback
    - stack rolls back
    - stack operation rolls back
    - stack update rolls back
    - fails and rolls back
    - update and is rolled back
    - on rollback
    - CloudFormation might need to roll back
    - UPDATE_ROLLBACK_FAILED
  unless: [The deployment fails and rolls back]
  note: A failed run is not rolled back. Fix or revert the program, then run `pulumi up` again.
- phrases: [stack-level tags, Stack-level tags, stack tags]
  note: Instead of stack-level tags, use the provider setting `defaultTags`.
- phrases: ["Transform: AWS::", "AWS::LanguageExtensions", "AWS::CodeDeployBlueGreen", transform-reference]
  note: Template transforms and macros have no equivalent; declare the resources that they would generate.
- phrases: [cloudformation package]
  note: Instead of `aws cloudformation package`, upload local files with `s3.BucketObject`.
- phrases: [CloudFormation custom resource, CloudFormation custom resources]
  note: Run a custom resource's function with `cloudformation.CustomResourceEmulator`.
- phrases: [resource import, resource-import, import-resources, import it into your stack]
  note: Import an existing resource with `pulumi import` or the resource option `import`.
- phrases: [CloudFormation change set, CloudFormation change sets]
  note: Instead of a change set, run `pulumi preview`.
- phrases: [logical ID, logical IDs]
  unless: [SiteWise, asset]
  note: A template's logical ID corresponds to the resource's name in the program.
- phrases: [CloudFormation generates a unique, CloudFormation generates a name]
  note: Where the provider names a new resource, the default is the resource's name in the program and a random suffix.
- phrases: [stack update, stack updates, stack operation, stack operations, update-stack, stack deletion, updating stacks, update the stack]
  unless: [Git sync, CFN_STACKSET]
  note: The stack operations are `pulumi up` and `pulumi destroy`.
