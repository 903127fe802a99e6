name: findings
runtime: yaml
variables:
  trust:
    Version: "2012-10-17"
    Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: lambda.amazonaws.com}}]
  allow:
    Version: "2012-10-17"
    Statement: [{Effect: Allow, Action: "logs:PutLogEvents", Resource: "*"}]
resources:
  # Inline and separate items in one list.
  api:
    type: aws-native:iam:Role
    properties:
      roleName: api
      assumeRolePolicyDocument: ${trust}
      policies: [{policyName: queue, policyDocument: "${allow}"}]
  logs:
    type: aws-native:iam:RolePolicy
    properties: {roleName: "${api.id}", policyName: logs, policyDocument: "${allow}"}
  web:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: web
      securityGroupIngress: [{ipProtocol: tcp, fromPort: 443, toPort: 443, cidrIp: 0.0.0.0/0}]
  ssh:
    type: aws-native:ec2:SecurityGroupIngress
    properties: {groupId: "${web.groupId}", ipProtocol: tcp, fromPort: 22, toPort: 22, cidrIp: 10.0.0.0/8}

  # Only separate items, and only inline ones, with the names of those above.
  worker:
    type: aws-native:iam:Role
    properties: {assumeRolePolicyDocument: "${trust}"}
  workerQueue:
    type: aws-native:iam:RolePolicy
    properties: {roleName: "${worker.id}", policyName: queue, policyDocument: "${allow}"}
  reports:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument: ${trust}
      policies: [{policyName: logs, policyDocument: "${allow}"}]

  # Nested secrets. A function's code is write-only.
  handler:
    type: aws-native:lambda:Function
    properties:
      role: ${worker.arn}
      runtime: nodejs22.x
      handler: index.run
      code: {zipFile: "exports.run = () => 1"}
      environment: {variables: {STAGE: prod, PASSWORD: {fn::secret: fixture-password}}}
  tagged:
    type: aws-native:sqs:Queue
    properties:
      tags: [{key: team, value: core}, {key: token, value: {fn::secret: fixture-token}}]
  hidden:
    type: aws-native:lambda:Function
    properties:
      role: ${worker.arn}
      runtime: nodejs22.x
      handler: index.run
      code: {zipFile: {fn::secret: "exports.run = () => 2"}}

  images: {type: "aws-native:ecr:Repository", properties: {emptyOnDelete: true}}
  cache: {type: "aws-native:ecr:Repository", properties: {emptyOnDelete: true}}
  releases: {type: "aws-native:ecr:Repository", properties: {emptyOnDelete: false}}

  orders:
    type: aws-native:sqs:Queue
    properties: {queueName: orders}
    options: {replaceWith: ["${tagged}"]}
  audit:
    type: aws-native:logs:LogGroup
    properties: {logGroupName: audit}
    options: {replaceWith: ["${tagged}"]}
  jobs:
    type: aws-native:sqs:Queue
    options: {replaceWith: ["${tagged}"]}

  pool: {type: "aws-native:cognito:UserPool"}
  client:
    type: aws-native:cognito:UserPoolClient
    properties: {userPoolId: "${pool.userPoolId}", generateSecret: true}
  stream:
    type: aws-native:ivs:StreamKey
    properties: {channelArn: "arn:aws:ivs:eu-west-1:123456789012:channel/abc"}
outputs:
  clientId: ${client.clientId}
  clientSecret: ${client.clientSecret}
  ingest: {url: "rtmps://example.com/app/${stream.value}"}
