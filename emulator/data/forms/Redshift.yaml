# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Redshift
types:
  Cluster:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-redshift-cluster.html
    normalize:
      - { path: /properties/ClusterIdentifier, to: lower }
  ClusterParameterGroup:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-redshift-clusterparametergroup.html
    normalize:
      - { path: /properties/ParameterGroupName, to: lower }
