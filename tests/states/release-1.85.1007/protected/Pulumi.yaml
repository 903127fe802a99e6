name: shop
runtime: yaml
resources:
  explicit:
    type: pulumi:providers:aws-native
    properties:
      region: eu-west-1
  protected:
    type: aws-native:logs:LogGroup
    properties:
      logGroupName: protected
    options:
      provider: ${explicit}
  allowed:
    type: aws-native:logs:LogGroup
    properties:
      logGroupName: allowed
    options:
      provider: ${explicit}
