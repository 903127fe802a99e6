name: hand-written
runtime: yaml
resources:
  responses:
    type: aws-native:s3:Bucket
    properties: { bucketName: responses }
  custom:
    type: aws-native:cloudformation:CustomResourceEmulator
    properties:
      bucketName: ${responses.bucketName}
      bucketKeyPrefix: custom
      serviceToken: arn:aws:lambda:eu-west-1:123456789012:function:handler
      resourceType: Custom::Thing
      customResourceProperties: { Name: first, Size: 1, Password: { fn::secret: custom-password } }
  logs:
    type: aws-native:index:ExtensionResource
    properties:
      type: AWS::Logs::LogGroup
      autoNaming: { propertyName: LogGroupName }
      tagsProperty: Tags
      properties: { RetentionInDays: 7, Tags: [{ Key: team, Value: shop }] }
  parameter:
    type: aws-native:index:ExtensionResource
    properties:
      type: AWS::SSM::Parameter
      createOnly: [Name]
      writeOnly: [Description]
      properties: { Name: /shop/one, Type: String, Value: { fn::secret: parameter-password }, Description: hidden }
outputs:
  physicalId: ${custom.physicalResourceId}
  logGroup: ${logs.outputs["LogGroupName"]}
