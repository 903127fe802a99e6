# yaml-language-server: $schema=../../docs/schemas/name-limits.schema.json
#
# Constraints on generated names that a schema and service-names.tsv omit or get wrong, one line per type.
# The JSON Schema describes the fields.
# Names that a service accepts must stay as the Go provider generates them. Services that accept uppercase but store
# lowercase (RDS, ElastiCache, Neptune, Glue, Keyspaces) therefore belong in equality.yaml.
# Do not add what those two declare (lengths, also through a $ref or an anchored pattern, and the alphabet of a
# single-class pattern). An entry can stay when they catch up with it.

- { type: AWS::AmazonMQ::Configuration, property: Name, min: 1, max: 150, link: 'https://docs.aws.amazon.com/amazon-mq/latest/api-reference/configurations.html' }
- { type: AWS::ApiGateway::Model, property: Name, separator: nothing, link: 'https://docs.aws.amazon.com/apigateway/latest/api/API_CreateModel.html' }
- { type: AWS::ApiGateway::Stage, property: StageName, max: 128, link: 'https://docs.aws.amazon.com/apigateway/latest/api/API_CreateStage.html' }
- { type: AWS::ApiGatewayV2::Api, property: Name, min: 1, max: 128, link: 'https://docs.aws.amazon.com/apigatewayv2/latest/api-reference/apis.html' }
- { type: AWS::ApiGatewayV2::Authorizer, property: Name, min: 1, max: 128, link: 'https://docs.aws.amazon.com/apigatewayv2/latest/api-reference/apis-apiid-authorizers.html' }
- { type: AWS::ApiGatewayV2::Model, property: Name, min: 1, max: 128, separator: nothing, link: 'https://docs.aws.amazon.com/apigatewayv2/latest/api-reference/apis-apiid-models.html' }
- { type: AWS::ApiGatewayV2::Stage, property: StageName, min: 1, max: 128, link: 'https://docs.aws.amazon.com/apigatewayv2/latest/api-reference/apis-apiid-stages.html' }
- { type: AWS::ApiGatewayV2::VpcLink, property: Name, min: 1, max: 128, link: 'https://docs.aws.amazon.com/apigatewayv2/latest/api-reference/vpclinks.html' }
- { type: AWS::Backup::RestoreTestingPlan, property: RestoreTestingPlanName, max: 50, separator: underscore, link: 'https://docs.aws.amazon.com/aws-backup/latest/devguide/API_RestoreTestingPlanForCreate.html' }
- { type: AWS::Backup::RestoreTestingSelection, property: RestoreTestingSelectionName, max: 50, separator: underscore, link: 'https://docs.aws.amazon.com/aws-backup/latest/devguide/API_RestoreTestingSelectionForCreate.html' }
- { type: AWS::Batch::ComputeEnvironment, property: ComputeEnvironmentName, max: 128, link: 'https://docs.aws.amazon.com/batch/latest/APIReference/API_CreateComputeEnvironment.html' }
- { type: AWS::Cassandra::Type, property: TypeName, separator: underscore, link: 'https://docs.aws.amazon.com/keyspaces/latest/APIReference/API_CreateType.html' }
- { type: AWS::CloudWatch::Dashboard, property: DashboardName, max: 255, link: 'https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_PutDashboard.html' }
- { type: AWS::DMS::EventSubscription, property: SubscriptionName, max: 254, link: 'https://docs.aws.amazon.com/dms/latest/APIReference/API_CreateEventSubscription.html' }
- { type: AWS::EC2::LaunchTemplate, property: LaunchTemplateName, min: 3, max: 128, link: 'https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_CreateLaunchTemplate.html' }
- { type: AWS::EC2::SecurityGroup, property: GroupName, max: 255, link: 'https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_CreateSecurityGroup.html' }
- { type: AWS::ECS::CapacityProvider, property: Name, max: 255, link: 'https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_CreateCapacityProvider.html' }
- { type: AWS::ECS::Cluster, property: ClusterName, max: 255, link: 'https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_CreateCluster.html' }
- { type: AWS::ECS::Service, property: ServiceName, max: 255, link: 'https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_CreateService.html' }
- { type: AWS::EKS::Nodegroup, property: NodegroupName, max: 63, link: 'https://docs.aws.amazon.com/eks/latest/APIReference/API_Nodegroup.html' }
- { type: AWS::ElastiCache::CacheCluster, property: ClusterName, min: 1, max: 50, link: 'https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CreateCacheCluster.html' }
- { type: AWS::ElastiCache::ServerlessCache, property: ServerlessCacheName, min: 1, max: 40, link: 'https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CreateServerlessCache.html' }
- { type: AWS::ElasticLoadBalancing::LoadBalancer, property: LoadBalancerName, max: 32, link: 'https://docs.aws.amazon.com/elasticloadbalancing/2012-06-01/APIReference/API_CreateLoadBalancer.html' }
- { type: AWS::ElasticLoadBalancingV2::LoadBalancer, property: Name, min: 1, max: 32, published: [lengths], link: 'https://docs.aws.amazon.com/elasticloadbalancing/latest/APIReference/API_CreateLoadBalancer.html' }
- { type: AWS::ElasticLoadBalancingV2::TargetGroup, property: Name, min: 1, max: 32, published: [lengths], link: 'https://docs.aws.amazon.com/elasticloadbalancing/latest/APIReference/API_CreateTargetGroup.html' }
- { type: AWS::EventSchemas::Registry, property: RegistryName, max: 64, link: 'https://docs.aws.amazon.com/eventbridge/latest/schema-reference/v1-registries-name-registryname.html' }
- { type: AWS::EventSchemas::Schema, property: SchemaName, max: 385, link: 'https://docs.aws.amazon.com/eventbridge/latest/schema-reference/v1-registries-name-registryname-schemas-name-schemaname.html' }
- { type: AWS::IAM::Role, property: RoleName, min: 1, max: 64, published: [lengths], link: 'https://docs.aws.amazon.com/IAM/latest/APIReference/API_CreateRole.html' }
- { type: AWS::IoTEvents::AlarmModel, property: AlarmModelName, min: 1, max: 128, link: 'https://docs.aws.amazon.com/iotevents/latest/apireference/API_CreateAlarmModel.html' }
- { type: AWS::Lambda::Alias, property: Name, min: 1, max: 128, published: [lengths], link: 'https://docs.aws.amazon.com/lambda/latest/api/API_CreateAlias.html' }
- { type: AWS::Lambda::Function, property: FunctionName, min: 1, max: 64, published: [lengths], link: 'https://docs.aws.amazon.com/lambda/latest/api/API_CreateFunction.html' }
- { type: AWS::Macie::CustomDataIdentifier, property: Name, max: 128, link: 'https://docs.aws.amazon.com/macie/latest/APIReference/custom-data-identifiers.html' }
- { type: AWS::Macie::FindingsFilter, property: Name, min: 3, max: 64, link: 'https://docs.aws.amazon.com/macie/latest/APIReference/findingsfilters.html' }
- { type: AWS::MemoryDB::Cluster, property: ClusterName, max: 40, link: 'https://docs.aws.amazon.com/memorydb/latest/APIReference/API_CreateCluster.html' }
- { type: AWS::Neptune::DBClusterParameterGroup, property: Name, min: 1, max: 255, link: 'https://docs.aws.amazon.com/neptune/latest/apiref/API_CreateDBClusterParameterGroup.html' }
- { type: AWS::Neptune::DBParameterGroup, property: Name, min: 1, max: 255, link: 'https://docs.aws.amazon.com/neptune/latest/apiref/API_CreateDBParameterGroup.html' }
- { type: AWS::Neptune::DBSubnetGroup, property: DBSubnetGroupName, max: 255, link: 'https://docs.aws.amazon.com/neptune/latest/apiref/API_CreateDBSubnetGroup.html' }
- { type: AWS::Pinpoint::InAppTemplate, property: TemplateName, max: 128, link: 'https://docs.aws.amazon.com/pinpoint/latest/apireference/templates-template-name-inapp.html' }
- { type: AWS::QLDB::Stream, property: StreamName, min: 1, max: 32, link: 'https://docs.aws.amazon.com/qldb/latest/developerguide/API_StreamJournalToKinesis.html' }
- { type: AWS::RDS::DBClusterParameterGroup, property: DBClusterParameterGroupName, max: 255, link: 'https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_CreateDBClusterParameterGroup.html' }
- { type: AWS::RDS::DBParameterGroup, property: DBParameterGroupName, max: 255, link: 'https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_CreateDBParameterGroup.html' }
- { type: AWS::RDS::DBSubnetGroup, property: DBSubnetGroupName, max: 255, link: 'https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_CreateDBSubnetGroup.html' }
- { type: AWS::RDS::OptionGroup, property: OptionGroupName, min: 1, max: 255, link: 'https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_CreateOptionGroup.html' }
- { type: AWS::Route53RecoveryControl::SafetyRule, property: Name, min: 1, max: 64, link: 'https://docs.aws.amazon.com/recovery-cluster/latest/api/safetyrule.html' }
- { type: AWS::SES::ReceiptRuleSet, property: RuleSetName, max: 64, link: 'https://docs.aws.amazon.com/ses/latest/APIReference/API_CreateReceiptRuleSet.html' }
- { type: AWS::SNS::Topic, property: TopicName, suffix: { when: fifoTopic, text: .fifo }, link: 'https://docs.aws.amazon.com/sns/latest/api/API_CreateTopic.html' }
- { type: AWS::SQS::Queue, property: QueueName, min: 1, max: 80, suffix: { when: fifoQueue, text: .fifo }, published: [suffix], link: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_CreateQueue.html' }
- { type: AWS::SageMaker::ExperimentTrialComponent, property: TrialComponentName, min: 1, max: 120, link: 'https://docs.aws.amazon.com/sagemaker/latest/APIReference/API_CreateTrialComponent.html' }
- { type: AWS::SecurityHub::ActionTarget, property: Name, max: 20, link: 'https://docs.aws.amazon.com/securityhub/1.0/APIReference/API_CreateActionTarget.html' }
