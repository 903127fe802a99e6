name: released
runtime: yaml
resources:
  queue:
    type: aws-native:sqs:Queue
    properties: { visibilityTimeout: 60, tags: [{ key: team, value: shop }] }
  password:
    type: aws-native:ssm:Parameter
    properties: { type: String, value: { fn::secret: released-password }, description: write-only }
  imported:
    type: aws-native:ssm:Parameter
    properties: { name: /shop/imported, type: String, value: existing, dataType: text }
    options: { import: /shop/imported }
