# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::SageMaker::HyperParameterTuningJob
reason: >-
  The key and value of each tag are write-only, but the list is not. Tags without keys cannot be matched with the inputs,
  so a refresh would drop them.
link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-sagemaker-hyperparametertuningjob.html
patch:
  - { op: test, path: /writeOnlyProperties/2, value: /properties/Tags/*/Key }
  - { op: test, path: /writeOnlyProperties/3, value: /properties/Tags/*/Value }
  - { op: remove, path: /writeOnlyProperties/3 }
  - { op: replace, path: /writeOnlyProperties/2, value: /properties/Tags }
