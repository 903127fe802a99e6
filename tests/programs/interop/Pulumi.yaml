name: interop
runtime: yaml
description: Every tag style, secrets, write-only values, generated names, imports and composite identifiers.

config:
  apiKey:
    type: string
    secret: true

resources:
  uploads:
    type: aws-native:s3:Bucket
    properties:
      versioningConfiguration: { status: Enabled }
      lifecycleConfiguration:
        rules: [{ id: old, status: Enabled, expirationInDays: 30 }]
      tags: [{ key: owner, value: web }, { key: team, value: own }]
  byHand:
    type: aws-native:s3:Bucket
    properties: { bucketName: made-by-hand }
    options: { import: made-by-hand }
  logs:
    type: aws-native:logs:LogGroup
    properties: { logGroupName: logs-by-hand, retentionInDays: 30 }
    options: { import: logs-by-hand }
  jobs:
    type: aws-native:sqs:Queue
    properties: { fifoQueue: true, visibilityTimeout: 30, delaySeconds: 1 }
  news:
    type: aws-native:sns:Topic
    properties: { displayName: News }
  readAll:
    type: aws-native:iam:ManagedPolicy
    properties:
      policyDocument:
        Version: "2012-10-17"
        Statement: [{ Effect: Allow, Action: ["s3:GetObject"], Resource: "*" }]
  worker:
    type: aws-native:iam:Role
    properties:
      description: first
      managedPolicyArns:
        - ${readAll.policyArn}
        - arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole
      assumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: { Service: lambda.amazonaws.com }
            Action: sts:AssumeRole
      policies:
        - policyName: write
          policyDocument:
            Version: "2012-10-17"
            Statement: [{ Effect: Allow, Action: ["dynamodb:PutItem"], Resource: "${orders.arn}" }]
      tags: [{ key: owner, value: web }]
  function:
    type: aws-native:lambda:Function
    properties:
      runtime: nodejs22.x
      handler: index.handler
      role: ${worker.arn}
      memorySize: 256
      environment: { variables: { API_KEY: "${apiKey}", STAGE: first } }
      code: { zipFile: "exports.handler = async () => ({})" }
  orders:
    type: aws-native:dynamodb:Table
    properties:
      tableName: interop-orders
      billingMode: PAY_PER_REQUEST
      attributeDefinitions: [{ attributeName: id, attributeType: S }]
      keySchema: [{ attributeName: id, keyType: HASH }]
  setting:
    type: aws-native:ssm:Parameter
    properties: { type: String, value: "${apiKey}", tags: { "owner/name": web } }
  password:
    type: aws-native:secretsmanager:Secret
    properties: { description: first, secretString: "${apiKey}" }
  key:
    type: aws-native:kms:Key
    properties:
      description: first
      keyPolicy:
        Version: "2012-10-17"
        Statement: [{ Sid: root, Effect: Allow, Principal: { AWS: "arn:aws:iam::123456789012:root" }, Action: "kms:*", Resource: "*" }]
  keyName:
    type: aws-native:kms:Alias
    properties: { aliasName: alias/interop, targetKeyId: "${key.keyId}" }
  network:
    type: aws-native:ec2:Vpc
    properties: { cidrBlock: 10.0.0.0/16, tags: [{ key: Name, value: interop }] }
  subnet:
    type: aws-native:ec2:Subnet
    properties: { vpcId: "${network.vpcId}", cidrBlock: 10.0.1.0/24 }
  firewall:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: interop
      vpcId: ${network.vpcId}
      securityGroupIngress: [{ ipProtocol: tcp, fromPort: 443, toPort: 443, cidrIp: 10.0.0.0/8, description: tls }]
  images:
    type: aws-native:ecr:Repository
    properties: { imageTagMutability: IMMUTABLE }
  rule:
    type: aws-native:events:Rule
    properties: { scheduleExpression: rate(1 hour), state: ENABLED }
  alarm:
    type: aws-native:cloudwatch:Alarm
    properties:
      comparisonOperator: GreaterThanThreshold
      evaluationPeriods: 1
      metricName: Errors
      namespace: Interop
      period: 60
      statistic: Sum
      threshold: 1
  api:
    type: aws-native:apigateway:RestApi
    properties: { description: first }
  part:
    type: aws-native:apigateway:Resource
    properties: { restApiId: "${api.restApiId}", parentId: "${api.rootResourceId}", pathPart: orders }
  flow:
    type: aws-native:stepfunctions:StateMachine
    properties:
      roleArn: ${worker.arn}
      definitionString: '{"StartAt": "a", "States": {"a": {"Type": "Pass", "End": true}}}'
  events:
    type: aws-native:kinesis:Stream
    properties: { shardCount: 1 }
  vault:
    type: aws-native:backup:BackupVault
    properties: { backupVaultName: interop-vault, backupVaultTags: { owner: web } }
  users:
    type: aws-native:cognito:UserPool
    properties: { userPoolTags: { owner: web } }
  files:
    type: aws-native:efs:FileSystem
    properties: { encrypted: true, fileSystemTags: [{ key: owner, value: web }] }
  canary:
    type: aws-native:synthetics:Canary
    properties:
      name: interop
      artifactS3Location: s3://${uploads.bucketName}
      executionRoleArn: ${worker.arn}
      runtimeVersion: syn-nodejs-puppeteer-9.1
      schedule: { expression: rate(5 minutes) }
      code: { handler: index.handler, script: "exports.handler = async () => {}" }
