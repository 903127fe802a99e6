config:
  # Set this to the value that AWS has as the input `value` of `dbPasswordParameter`.
  dbPasswordParameterValue:
    type: string
    secret: true

resources:
  # These resources exist. Outside YAML, this program needs the SDK of aws-native 1.85.1002, which its `make sdk` generates. A published SDK may lack types and inputs.
  # Until `pulumi import` has added this guard, it fails `pulumi up`, which would create the resources again. It is nothing in AWS.
  runPulumiImportFirst:
    type: aws-native:cloudformation:CustomResourceEmulator
    properties:
      resourceType: Custom::ImportGuard
      serviceToken: arn:aws:lambda:us-east-1:000000000000:function:unused
      bucketName: xn--unused
      bucketKeyPrefix: unused
      stackId: unused
      customResourceProperties: {}
    options:
      import: import-guard
      retainOnDelete: true

  # Until `pulumi import` has added this guard, it fails `pulumi up`, which would create the resources again. It is nothing in AWS.
  runPulumiImportFirst2:
    type: aws-native:cloudformation:CustomResourceEmulator
    properties:
      resourceType: Custom::ImportGuard
      serviceToken: arn:aws:lambda:us-east-1:000000000000:function:unused
      bucketName: xn--unused
      bucketKeyPrefix: unused
      stackId: unused
      customResourceProperties: {}
    options:
      import: import-guard
      retainOnDelete: true

  ordersLogGroup:
    type: aws-native:logs:LogGroup
    properties:
      logGroupName: orders
      retentionInDays: 7
    options:
      dependsOn: ["${runPulumiImportFirst}"]
      protect: true

  newsTopic:
    type: aws-native:sns:Topic
    properties:
      topicName: news
      tracingConfig: PassThrough
    options:
      dependsOn: ["${runPulumiImportFirst}"]
      protect: true

  jobsQueue:
    type: aws-native:sqs:Queue
    properties:
      queueName: jobs
      visibilityTimeout: 60
    options:
      dependsOn: ["${runPulumiImportFirst2}"]
      protect: true

  mailQueue:
    type: aws-native:sqs:Queue
    properties:
      queueName: mail
      visibilityTimeout: 60
    options:
      dependsOn: ["${runPulumiImportFirst2}"]
      protect: true

  dbPasswordParameter:
    type: aws-native:ssm:Parameter
    properties:
      name: /db/password
      type: String
      value: ${dbPasswordParameterValue}
    options:
      dependsOn: ["${runPulumiImportFirst}"]
      protect: true
