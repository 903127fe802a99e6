# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: DocDB
types:
  GlobalCluster:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-docdb-globalcluster.html
    normalize:
      - { path: /properties/GlobalClusterIdentifier, to: lower }
