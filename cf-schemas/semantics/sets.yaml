# yaml-language-server: $schema=../../docs/schemas/sets.schema.json
#
# Lists whose order is irrelevant, although the schema lacks insertionOrder: false.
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
