# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: ElastiCache
types:
  CacheCluster:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-elasticache-cachecluster.html
    normalize:
      - { path: /properties/ClusterName, to: lower }
  ReplicationGroup:
    reason: "The service stores names in lowercase, as reads show."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-elasticache-replicationgroup.html
    normalize:
      - { path: /properties/ReplicationGroupId, to: lower }
