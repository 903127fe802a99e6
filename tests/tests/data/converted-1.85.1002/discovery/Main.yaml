config:
  # Set this to the value that AWS has as the input `containerDefinitions[0].environment[0].value` of `webTaskDefinition`.
  webTaskDefinitionValue:
    type: string
    secret: true
  # Set this to the value that AWS has as the input `containerDefinitions[0].environment[1].value` of `webTaskDefinition`.
  webTaskDefinitionValue2:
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

  webTaskDefinition:
    type: aws-native:ecs:TaskDefinition
    properties:
      containerDefinitions:
        - environment:
            - name: SERVICE_NAME
              value: ${webTaskDefinitionValue}
            - name: MAX_HEAP
              value: ${webTaskDefinitionValue2}
          image: nginx
          name: app
      enableFaultInjection: false
      family: web
      networkMode: bridge
    options:
      dependsOn: ["${runPulumiImportFirst}"]
      protect: true
