# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::SageMaker::UserProfile
reason: >-
  cfn-lint lacks the idle shutdown settings that AWS's schema and the published SDK have.
link: https://pypi.org/project/pulumi-aws-native/1.84.0/
patch:
  - op: add
    path: /definitions/CodeEditorAppSettings/properties/AppLifecycleManagement
    value: { $ref: '#/definitions/AppLifecycleManagement' }
  - op: add
    path: /definitions/JupyterLabAppSettings/properties/AppLifecycleManagement
    value: { $ref: '#/definitions/AppLifecycleManagement' }
