name: shop
runtime: yaml
resources:
  allowed:
    type: aws-native:logs:LogGroup
    properties: {logGroupName: allowed}
  also-allowed:
    type: aws-native:logs:LogGroup
    properties: {logGroupName: also-allowed}
  protected:
    type: aws-native:logs:LogGroup
    properties: {logGroupName: protected}
  role:
    type: aws-native:iam:Role
    properties:
      roleName: worker
      assumeRolePolicyDocument: {Statement: []}
      policies: [{policyName: logs, policyDocument: {Statement: []}}]
  data:
    type: aws-native:iam:RolePolicy
    properties: {roleName: '${role.roleName}', policyName: data, policyDocument: {Statement: []}}
  ignored:
    type: aws-native:s3:Bucket
    properties:
      bucketName: ignored
      lifecycleConfiguration: {rules: [{id: old, status: Enabled, prefix: second/, expirationInDays: 30}]}
    options: {ignoreChanges: ['lifecycleConfiguration.rules[*].expirationInDays']}
  reordered:
    type: aws-native:appsync:Resolver
    properties: {apiId: api, typeName: Query, fieldName: orders, kind: PIPELINE, pipelineConfig: {functions: [authorize, fetch]}}
