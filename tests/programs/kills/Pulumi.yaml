name: kills
runtime: yaml
description: Explicit and generated names, and service-generated and composite identifiers.

config:
  version:
    type: string
    default: first

resources:
  uploads:
    type: aws-native:s3:Bucket
    properties:
      bucketName: kills-uploads
      tags: [{ key: version, value: "${version}" }]
  jobs:
    type: aws-native:sqs:Queue
    properties:
      tags: [{ key: version, value: "${version}" }]
  orders:
    type: aws-native:dynamodb:Table
    properties:
      tableName: kills-orders
      billingMode: PAY_PER_REQUEST
      attributeDefinitions: [{ attributeName: id, attributeType: S }]
      keySchema: [{ attributeName: id, keyType: HASH }]
      tags: [{ key: version, value: "${version}" }]
  worker:
    type: aws-native:iam:Role
    properties:
      description: ${version}
      assumeRolePolicyDocument: { Version: "2012-10-17", Statement: [] }
  network:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
      tags: [{ key: version, value: "${version}" }]
  api:
    type: aws-native:apigateway:RestApi
    properties:
      name: kills
      description: ${version}
  part:
    type: aws-native:apigateway:Resource
    properties:
      restApiId: ${api.restApiId}
      parentId: ${api.rootResourceId}
      pathPart: orders
  setting:
    type: aws-native:ssm:Parameter
    properties:
      name: /kills/setting
      type: String
      value: ${version}
