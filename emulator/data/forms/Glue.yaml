# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Glue
types:
  Job:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-glue-job.html
    defaults:
      - { path: /properties/Timeout, value: 2880, when: { path: /properties/Command/Name, is: "glueetl" } }
    normalize:
      - { path: /properties/DefaultArguments/*, to: text }
