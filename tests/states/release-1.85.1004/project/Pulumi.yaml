name: shop
runtime: yaml
resources:
  orders:
    type: aws-native:logs:LogGroup
    properties: {logGroupName: orders}
    options: {version: 1.84.0}
plugins:
  providers:
    - name: aws-native
      path: .pulumi/resource-aws-native-v1.84.0
