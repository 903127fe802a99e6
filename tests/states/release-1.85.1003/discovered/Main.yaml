config:
  # The import with `--config-stack` sets this to the value that AWS has as the input `containerDefinitions[0].environment[0].value` of `webTaskDefinition` (DB_PASSWORD).
  webTaskDefinitionDbPassword:
    type: string
    secret: true
  # The import with `--config-stack` sets this to the value that AWS has as the input `containerDefinitions[0].environment[1].value` of `webTaskDefinition` (API_TOKEN).
  webTaskDefinitionApiToken:
    type: string
    secret: true

resources:
  # These resources exist. Outside YAML, this program needs the SDK of aws-native 1.85.1003, which its `make sdk` generates. A published SDK may lack types and inputs.
  # Until `pulumi import` has added this guard, it fails `pulumi up`, which would create the resources again. It creates no AWS resource. The first `pulumi up` shows `~protect` for it, and lifts the protection that the import adds.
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
            - name: DB_PASSWORD
              value: ${webTaskDefinitionDbPassword}
            - name: API_TOKEN
              value: ${webTaskDefinitionApiToken}
          image: app
          name: app
      enableFaultInjection: false
      family: web
      networkMode: bridge
    options:
      dependsOn: ["${runPulumiImportFirst}"]
      protect: true
