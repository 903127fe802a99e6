# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: Neptune
types:
  DBCluster:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-neptune-dbcluster.html
    normalize:
      - { path: /properties/DBClusterIdentifier, to: lower }
  DBClusterParameterGroup:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-neptune-dbclusterparametergroup.html
    normalize:
      - { path: /properties/Name, to: lower }
  DBInstance:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-neptune-dbinstance.html
    normalize:
      - { path: /properties/DBInstanceIdentifier, to: lower }
  DBParameterGroup:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-neptune-dbparametergroup.html
    normalize:
      - { path: /properties/Name, to: lower }
  DBSubnetGroup:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-neptune-dbsubnetgroup.html
    normalize:
      - { path: /properties/DBSubnetGroupName, to: lower }
  EventSubscription:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-neptune-eventsubscription.html
    normalize:
      - { path: /properties/SubscriptionName, to: lower }
