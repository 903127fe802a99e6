# yaml-language-server: $schema=../../docs/schemas/sets.schema.json
#
# Lists whose order is irrelevant, although the schema lacks insertionOrder: false. The exceptions are the opposite.
# `Name` applies to every list of strings with that name, at any depth. `AWS::Service::Type/Name` applies to the lists with
# that name in one type, whatever their elements. Unused names and exceptions are reported.
# Do not add lists whose order matters: layers of a Lambda function, termination policies, statuses, search domains.

rules:
  - names: [SecurityGroupIds, SecurityGroups, VpcSecurityGroupIds, SecurityGroupIdList, VPCSecurityGroups, DBSecurityGroups, CacheSecurityGroupNames]
    reason: All groups of a network interface apply together; services return them in any order.
    link: https://docs.aws.amazon.com/vpc/latest/userguide/vpc-security-groups.html
  - names: [SubnetIds, Subnets]
    reason: The service places resources in any of the subnets; it returns them in any order.
    link: https://docs.aws.amazon.com/vpc/latest/userguide/configure-subnets.html
  - names: [ManagedPolicyArns]
    reason: All attached policies are evaluated together.
    link: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_evaluation-logic.html
  - names: [AvailabilityZones]
    reason: The service spreads resources over all of the zones; it returns them in any order.
    link: https://docs.aws.amazon.com/autoscaling/ec2/userguide/auto-scaling-benefits.html
  - names: [LoadBalancerNames]
    reason: A group registers with all of them.
    link: https://docs.aws.amazon.com/autoscaling/ec2/userguide/attach-load-balancer-asg.html
  - names: [EventCategories, SourceIds]
    reason: A subscription matches any of them.
    link: https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/USER_Events.html
  - names: [EnableCloudwatchLogsExports]
    reason: Each kind of log is exported independently.
    link: https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/USER_LogAccess.Procedural.UploadtoCloudWatch.html
  - names: [AllowedMethods, CachedMethods, AllowedHeaders, AllowedOrigins, ExposedHeaders, AllowHeaders, AllowMethods, AllowOrigins, ExposeHeaders]
    reason: A request is matched against all of the methods, headers or origins.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cloudfront-distribution.html
  - names: [AlarmActions, OKActions, InsufficientDataActions, AlarmNames]
    reason: Every action runs, and every alarm is watched.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cloudwatch-alarm.html
  - names: [CapacityProviders]
    reason: A cluster may use any of its providers.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-ecs-cluster.html
  - names: [AuthorizationScopes, BinaryMediaTypes, VpcEndpointIds]
    reason: A request needs to match any one entry.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-apigateway-restapi.html
  - names: [CountryCodes, TokenDomains, RegularExpressionList]
    reason: A request needs to match any one entry.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-wafv2-webacl.html
  - names: [AllowedInstanceTypes, ExcludedInstanceTypes, CpuManufacturers, InstanceGenerations]
    reason: The entries filter instance types and express no preference.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-ec2-launchtemplate.html
  - names: [ComplianceResourceTypes, ExcludedAccounts, AccountIds, AwsRegions]
    reason: The entries define a scope.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-config-configurationaggregator.html
  - names:
      - AWS::ApiGateway::Method/IntegrationResponses
      - AWS::ApiGateway::Method/MethodResponses
    reason: Responses are stored by status code.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-apigateway-method.html
  - names:
      - AWS::ApiGateway::UsagePlan/ApiStages
    reason: The plan applies to every stage.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-apigateway-usageplan.html
  - names:
      - AWS::Backup::BackupPlan/BackupPlanRule
    reason: Each rule runs on its own schedule.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-backup-backupplan.html
  - names:
      - AWS::Bedrock::Guardrail/FiltersConfig
      - AWS::Bedrock::Guardrail/PiiEntitiesConfig
      - AWS::Bedrock::Guardrail/RegexesConfig
      - AWS::Bedrock::Guardrail/TopicsConfig
      - AWS::Bedrock::Guardrail/WordsConfig
    reason: All filters apply together.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-bedrock-guardrail.html
  - names:
      - AWS::CertificateManager::Certificate/DomainValidationOptions
      - AWS::CertificateManager::Certificate/SubjectAlternativeNames
    reason: The certificate covers every domain.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-certificatemanager-certificate.html
  - names:
      - AWS::CloudFront::CachePolicy/Cookies
      - AWS::CloudFront::CachePolicy/Headers
      - AWS::CloudFront::CachePolicy/QueryStrings
    reason: The entries select parts of a request.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cloudfront-cachepolicy.html
  - names:
      - AWS::CloudFront::Distribution/Aliases
      - AWS::CloudFront::Distribution/CustomErrorResponses
      - AWS::CloudFront::Distribution/FunctionAssociations
      - AWS::CloudFront::Distribution/LambdaFunctionAssociations
      - AWS::CloudFront::Distribution/Locations
    reason: Entries are looked up by domain, error code, event type or country.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cloudfront-distribution.html
  - names:
      - AWS::CloudFront::OriginRequestPolicy/Cookies
      - AWS::CloudFront::OriginRequestPolicy/Headers
      - AWS::CloudFront::OriginRequestPolicy/QueryStrings
    reason: The entries select parts of a request.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cloudfront-originrequestpolicy.html
  - names:
      - AWS::Cognito::UserPool/AliasAttributes
      - AWS::Cognito::UserPool/AutoVerifiedAttributes
      - AWS::Cognito::UserPool/EnabledMfas
      - AWS::Cognito::UserPool/Schema
      - AWS::Cognito::UserPool/UsernameAttributes
    reason: Attributes and factors are identified by name.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cognito-userpool.html
  - names:
      - AWS::Cognito::UserPoolClient/AllowedOAuthFlows
      - AWS::Cognito::UserPoolClient/AllowedOAuthScopes
      - AWS::Cognito::UserPoolClient/CallbackURLs
      - AWS::Cognito::UserPoolClient/ExplicitAuthFlows
      - AWS::Cognito::UserPoolClient/LogoutURLs
      - AWS::Cognito::UserPoolClient/ReadAttributes
      - AWS::Cognito::UserPoolClient/SupportedIdentityProviders
      - AWS::Cognito::UserPoolClient/WriteAttributes
    reason: These are allow lists.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cognito-userpoolclient.html
  - names:
      - AWS::Cognito::UserPoolResourceServer/Scopes
    reason: Scopes are identified by name.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cognito-userpoolresourceserver.html
  - names:
      - AWS::Cognito::UserPoolUser/UserAttributes
    reason: Attributes are identified by name.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-cognito-userpooluser.html
  - names:
      - AWS::DynamoDB::Table/AttributeDefinitions
      - AWS::DynamoDB::Table/GlobalSecondaryIndexes
      - AWS::DynamoDB::Table/LocalSecondaryIndexes
      - AWS::DynamoDB::Table/NonKeyAttributes
    reason: Attributes and indexes are identified by name; only key schemas are ordered.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-dynamodb-table.html
  - names:
      - AWS::EC2::PrefixList/Entries
    reason: An address needs to match any one range.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-ec2-prefixlist.html
  - names:
      - AWS::ECS::Service/CapacityProviderStrategy
      - AWS::ECS::Service/LoadBalancers
      - AWS::ECS::Service/PlacementConstraints
    reason: All entries apply together; only placement strategies are ordered.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-ecs-service.html
  - names:
      - AWS::EFS::FileSystem/LifecyclePolicies
    reason: Each policy sets a different transition.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-efs-filesystem.html
  - names:
      - AWS::ElastiCache::ReplicationGroup/LogDeliveryConfigurations
    reason: There is one entry per log type.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-elasticache-replicationgroup.html
  - names:
      - AWS::ElasticLoadBalancingV2::Listener/TargetGroups
    reason: Traffic is divided by weight.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-elasticloadbalancingv2-listener.html
  - names:
      - AWS::IoT::ThingType/SearchableAttributes
    reason: Every attribute is indexed.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-iot-thingtype.html
  - names:
      - AWS::Lambda::EventSourceMapping/KafkaBootstrapServers
      - AWS::Lambda::EventSourceMapping/SourceAccessConfigurations
    reason: Any broker may be contacted, and all access settings apply together.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-lambda-eventsourcemapping.html
  - names:
      - AWS::RDS::DBCluster/AssociatedRoles
    reason: All roles are associated.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-rds-dbcluster.html
  - names:
      - AWS::RDS::DBInstance/AssociatedRoles
      - AWS::RDS::DBInstance/ProcessorFeatures
    reason: Entries are identified by feature name.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-rds-dbinstance.html
  - names:
      - AWS::Route53::RecordSet/ResourceRecords
    reason: DNS record sets are unordered.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-route53-recordset.html
  - names:
      - AWS::S3::Bucket/AnalyticsConfigurations
      - AWS::S3::Bucket/IntelligentTieringConfigurations
      - AWS::S3::Bucket/InventoryConfigurations
      - AWS::S3::Bucket/MetricsConfigurations
      - AWS::S3::Bucket/TagFilters
    reason: Configurations are stored by id, and all tag filters must match.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-s3-bucket.html
  - names:
      - AWS::WAFv2::IPSet/Addresses
    reason: An address needs to match any one range.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-wafv2-ipset.html

# Lists in which position decides behavior. An exception overrides both the rules above and the schema.
# The rows are model-written, from the descriptions and API models of the updatable lists with insertionOrder: false.
# "Inferred" marks an order that follows only from what the entries mean.
# Do not add a shared list, one that a property such as Priority orders, one that AWS is known to reorder, or one with a
# create-only or conditionally create-only part, because reordering it could replace the resource.
exceptions:
  - type: AWS::AppSync::Resolver
    path: PipelineConfig/Functions
    reason: The functions run in order.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-appsync-resolver.html
  - type: AWS::Batch::JobDefinition
    path: EksProperties/PodProperties/InitContainers
    reason: Each container must complete before the next one starts.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-batch-jobdefinition.html
  - type: AWS::Batch::JobDefinition
    path: NodeProperties/NodeRangeProperties/*/EksProperties/PodProperties/InitContainers
    reason: Each container must complete before the next one starts.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-batch-jobdefinition.html
  - type: AWS::Batch::JobDefinition
    path: RetryStrategy/EvaluateOnExit
    reason: The first condition that matches decides.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-batch-jobdefinition.html
  - type: AWS::EntityResolution::MatchingWorkflow
    path: ResolutionTechniques/RuleBasedProperties/Rules
    reason: Inferred. The rules form a hierarchy, and have no priority of their own.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-entityresolution-matchingworkflow.html
  - type: AWS::EntityResolution::MatchingWorkflow
    path: ResolutionTechniques/RuleConditionProperties/Rules
    reason: Inferred. The rules form a hierarchy, and have no priority of their own.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-entityresolution-matchingworkflow.html
  - type: AWS::FraudDetector::Detector
    path: Rules
    reason: Under FIRST_MATCHED, the rules are evaluated from first to last.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-frauddetector-detector.html
  - type: AWS::Glue::Table
    path: OpenTableFormatInput/IcebergInput/IcebergTableInput/PartitionSpec/Fields
    reason: Inferred. The fields are the levels of the partitioning.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-glue-table.html
  - type: AWS::Glue::Table
    path: OpenTableFormatInput/IcebergInput/IcebergTableInput/Schema/Fields
    reason: Inferred. The fields are the table's columns.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-glue-table.html
  - type: AWS::Glue::Table
    path: OpenTableFormatInput/IcebergInput/IcebergTableInput/WriteOrder/Fields
    reason: Rows are sorted by the first field, then by the next.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-glue-table.html
  - type: AWS::Glue::Table
    path: TableInput/PartitionKeys
    reason: A partition's values are matched with the keys by position.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-glue-table.html
  - type: AWS::Glue::Table
    path: TableInput/StorageDescriptor/BucketColumns
    reason: Inferred. A row's bucket is a hash of the columns in order.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-glue-table.html
  - type: AWS::Glue::Table
    path: TableInput/StorageDescriptor/Columns
    reason: The fields of a delimited file are matched with the columns by position.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-glue-table.html
  - type: AWS::Glue::Table
    path: TableInput/StorageDescriptor/SortColumns
    reason: Rows are sorted by the first column, then by the next.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-glue-table.html
  - type: AWS::Lex::Bot
    path: BotLocales/*/Intents/*/Slots/*/ValueElicitationSetting/DefaultValueSpecification/DefaultValueList
    reason: Lex tries the default values in order.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-lex-bot.html
  - type: AWS::Logs::Transformer
    path: TransformerConfig
    reason: The processors run in order.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-logs-transformer.html
  - type: AWS::Logs::Transformer
    path: TransformerConfig/*/CopyValue/Entries
    reason: Inferred. An entry acts on the result of those before it.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-logs-transformer.html
  - type: AWS::Logs::Transformer
    path: TransformerConfig/*/Csv/Columns
    reason: The fields are named by position.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-logs-transformer.html
  - type: AWS::Logs::Transformer
    path: TransformerConfig/*/DateTimeConverter/MatchPatterns
    reason: Inferred. The first pattern that matches decides how a date is read.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-logs-transformer.html
  - type: AWS::Logs::Transformer
    path: TransformerConfig/*/MoveKeys/Entries
    reason: Inferred. An entry acts on the result of those before it.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-logs-transformer.html
  - type: AWS::Logs::Transformer
    path: TransformerConfig/*/RenameKeys/Entries
    reason: Inferred. An entry acts on the result of those before it.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-logs-transformer.html
  - type: AWS::Logs::Transformer
    path: TransformerConfig/*/SubstituteString/Entries
    reason: Inferred. An entry acts on the result of those before it.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-logs-transformer.html
  - type: AWS::NetworkFirewall::Firewall
    path: NatGatewayCreateMappings/*/AllocationIds
    reason: Inferred. Each belongs to the private address at the same position.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-networkfirewall-firewall.html
  - type: AWS::NetworkFirewall::Firewall
    path: NatGatewayCreateMappings/*/PrivateIps
    reason: The first address is the primary one.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-networkfirewall-firewall.html
  - type: AWS::SSMContacts::Plan
    path: Stages
    reason: The stages engage their contacts one after another.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-ssmcontacts-plan.html
  - type: AWS::SSMContacts::Rotation
    path: ContactIds
    reason: The order of the contacts is the order of their shifts.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-ssmcontacts-rotation.html
  - type: AWS::Scheduler::Schedule
    path: Target/EcsParameters/PlacementStrategy
    reason: An earlier strategy takes precedence.
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-scheduler-schedule.html
