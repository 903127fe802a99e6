name: shop
runtime: yaml
resources:
  table:
    type: aws-native:dynamodb:Table
    properties:
      tableName: orders-v2
      billingMode: PAY_PER_REQUEST
      attributeDefinitions: [{attributeName: id, attributeType: S}]
      keySchema: [{attributeName: id, keyType: HASH}]
  function:
    type: aws-native:lambda:Function
    properties:
      functionName: worker-v2
      role: arn:aws:iam::123456789012:role/app
      runtime: python3.13
      handler: index.run
      code: {zipFile: pass}
  names:
    type: aws-native:ssm:Parameter
    properties:
      name: names
      type: String
      value: ${table.tableName} ${function.functionName}
