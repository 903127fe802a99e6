name: double
runtime: yaml
description: Independent resources, because ministack generates no outputs.

config:
  apiKey:
    type: string
    secret: true

resources:
  uploads:
    type: aws-native:s3:Bucket
    properties:
      versioningConfiguration: { status: Enabled }
      tags: [{ key: team, value: one }, { key: stage, value: first }]
  logs:
    type: aws-native:logs:LogGroup
    properties: { logGroupName: double-logs, retentionInDays: 7 }
  jobs:
    type: aws-native:sqs:Queue
    properties: { visibilityTimeout: 30, delaySeconds: 1 }
  news:
    type: aws-native:sns:Topic
    properties: { displayName: News }
  setting:
    type: aws-native:ssm:Parameter
    properties:
      name: /double/setting
      type: String
      value: ${apiKey}
      tags: { "team/owner": one, stage: first }
  orders:
    type: aws-native:dynamodb:Table
    properties:
      tableName: double-orders
      billingMode: PAY_PER_REQUEST
      attributeDefinitions: [{ attributeName: id, attributeType: S }]
      keySchema: [{ attributeName: id, keyType: HASH }]
  worker:
    type: aws-native:iam:Role
    properties:
      description: first
      assumeRolePolicyDocument: { Version: "2012-10-17", Statement: [] }
      policies:
        - policyName: read
          policyDocument: { Version: "2012-10-17", Statement: [{ Effect: Allow, Action: "s3:GetObject", Resource: "*" }] }
  images:
    type: aws-native:ecr:Repository
    properties: { imageTagMutability: IMMUTABLE }
  events:
    type: aws-native:kinesis:Stream
    properties: { shardCount: 1 }
  flow:
    type: aws-native:stepfunctions:StateMachine
    properties:
      roleArn: arn:aws:iam::123456789012:role/flow
      definitionString: '{"StartAt": "a", "States": {"a": {"Type": "Pass", "End": true}}}'
  alarm:
    type: aws-native:cloudwatch:Alarm
    properties:
      comparisonOperator: GreaterThanThreshold
      evaluationPeriods: 1
      metricName: Errors
      namespace: Double
      period: 60
      statistic: Sum
      threshold: 1
  network:
    type: aws-native:ec2:Vpc
    properties: { cidrBlock: 10.0.0.0/16, tags: [{ key: team, value: one }] }
  users:
    type: aws-native:cognito:UserPool
    properties: { userPoolName: double, userPoolTags: { team: one } }
  vault:
    type: aws-native:backup:BackupVault
    properties: { backupVaultName: double-vault, backupVaultTags: { team: one } }
  key:
    type: aws-native:kms:Key
    properties:
      description: first
      keyPolicy: { Version: "2012-10-17", Statement: [] }
  password:
    type: aws-native:secretsmanager:Secret
    properties: { name: double-password, secretString: "${apiKey}" }
  function:
    type: aws-native:lambda:Function
    properties:
      runtime: nodejs22.x
      handler: index.handler
      role: arn:aws:iam::123456789012:role/function
      code: { zipFile: "exports.handler = async () => ({})" }
      environment: { variables: { API_KEY: "${apiKey}", STAGE: first } }
  rule:
    type: aws-native:events:Rule
    properties: { name: double-rule, scheduleExpression: rate(1 hour), state: ENABLED }
