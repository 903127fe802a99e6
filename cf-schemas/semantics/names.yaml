# yaml-language-server: $schema=../../docs/schemas/names.json
#
# Rules for generated names that no schema states, one line per type. The JSON Schema describes the fields.
# A name that a service accepts must stay as the Go provider generates it, so a pattern rejects only what its source forbids.
# Lengths, letter case and separators belong in name-limits.yaml. The patterns of service-names.tsv apply as well.
#
# The rows are model-written. crates/lifecycle/build.rs compiles this file, and the provider's tests check it against the metadata.

AWS::ApiGateway::Model: { pattern: '^[a-zA-Z0-9]+$', evidence: inferred, source: 'boto/botocore botocore/data/apigateway, CreateModel' }
AWS::ApiGateway::Stage: { pattern: '^[\w-]+$', evidence: inferred, source: 'boto/botocore botocore/data/apigateway, CreateStage' }
AWS::ApiGatewayV2::Api: { excluded-by: [body, bodyS3Location], evidence: seen, source: 'aws/aws-cdk#15754' }
AWS::ApiGatewayV2::Model: { pattern: '^[a-zA-Z0-9]+$', evidence: inferred, source: 'boto/botocore botocore/data/apigatewayv2, CreateModel' }
AWS::AutoScaling::AutoScalingGroup: { pattern: '^[^:]+$', evidence: inferred, source: 'boto/botocore botocore/data/autoscaling, CreateAutoScalingGroup' }
AWS::Cassandra::Type: { pattern: '^[a-zA-Z]\w*$', evidence: inferred, source: 'CloudFormation template reference, TypeName' }
AWS::CloudFormation::Stack: { pattern: '^[a-zA-Z][a-zA-Z0-9-]*$', evidence: inferred, source: 'boto/botocore botocore/data/cloudformation, CreateStack' }
AWS::CloudTrail::Trail: { pattern: '^[a-zA-Z0-9]([._-]?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/cloudtrail, CreateTrail' }
AWS::Connect::DataTable: { pattern: '(?i)^(?!connect:|aws:)', evidence: inferred, source: 'boto/botocore botocore/data/connect, CreateDataTable' }
AWS::Connect::DataTableAttribute: { pattern: '(?i)^(?!connect:|aws:)', evidence: inferred, source: 'boto/botocore botocore/data/connect, CreateDataTableAttribute' }
AWS::DAX::Cluster: { pattern: '^[a-zA-Z](-?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/dax, CreateCluster' }
AWS::DMS::DataMigration: { pattern: '^[a-zA-Z](-?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/dms, CreateDataMigration' }
AWS::DocDBElastic::Cluster: { pattern: '^[a-zA-Z](-?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/docdb-elastic, CreateCluster' }
AWS::EC2::PrefixList: { pattern: '^(?!com\.amazonaws)', evidence: inferred, source: 'CloudFormation template reference, PrefixListName' }
AWS::EC2::SecurityGroup: { pattern: '^(?!sg-)[\w .:/()#,@\[\]+=\&;{}!$*-]+$', evidence: inferred, source: 'boto/botocore botocore/data/ec2, CreateSecurityGroup' }
AWS::ECS::CapacityProvider: { pattern: '^(?!aws|ecs|fargate)[\w-]+$', evidence: inferred, source: 'boto/botocore botocore/data/ecs, CreateCapacityProvider' }
AWS::ECS::Cluster: { pattern: '^[\w-]+$', evidence: inferred, source: 'boto/botocore botocore/data/ecs, CreateCluster' }
AWS::ECS::Service: { pattern: '^[\w-]+$', evidence: inferred, source: 'boto/botocore botocore/data/ecs, CreateService' }
AWS::ElastiCache::CacheCluster: { pattern: '^[a-zA-Z](-?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/elasticache, CreateCacheCluster' }
AWS::ElasticBeanstalk::Environment: { pattern: '^(?!-)[a-zA-Z0-9-]+$', evidence: inferred, source: 'boto/botocore botocore/data/elasticbeanstalk, CreateEnvironment' }
AWS::ElasticLoadBalancing::LoadBalancer: { pattern: '^(?!-)[a-zA-Z0-9-]+$', evidence: inferred, source: 'boto/botocore botocore/data/elb, CreateLoadBalancer' }
AWS::ElasticLoadBalancingV2::LoadBalancer: { pattern: '^(?!-|internal-)[a-zA-Z0-9-]+$', evidence: inferred, source: 'boto/botocore botocore/data/elbv2, CreateLoadBalancer' }
AWS::Events::EventBus: { pattern: '^[^/]+$', copy-of: eventSourceName, evidence: inferred, source: 'boto/botocore botocore/data/events, CreateEventBus' }
AWS::Glue::Database: { nested: databaseInput/name, evidence: inferred, source: 'aws/aws-cdk#34540' }
AWS::Glue::Table: { nested: tableInput/name, evidence: inferred, source: 'the schema, in which both names are create-only' }
AWS::IoT::CustomMetric: { pattern: '^(?!aws:)', evidence: inferred, source: 'boto/botocore botocore/data/iot, CreateCustomMetric' }
AWS::KMS::Alias: { pattern: '^(?!alias/aws/)', evidence: inferred, source: 'boto/botocore botocore/data/kms, CreateAlias' }
AWS::KinesisAnalyticsV2::Snapshot: { pattern: '^(?!SYSTEMSNAPSHOT)', evidence: inferred, source: 'boto/botocore botocore/data/kinesisanalyticsv2, CreateSnapshot' }
AWS::Lambda::WebFunction: { pattern: '^[a-zA-Z0-9][\w-]*$', evidence: inferred, source: 'CloudFormation template reference, FunctionName' }
AWS::Logs::AccountPolicy: { pattern: '^(?!aws/)', evidence: inferred, source: 'boto/botocore botocore/data/logs, PutAccountPolicy' }
AWS::Logs::LogGroup: { pattern: '^(?!aws/)', evidence: inferred, source: 'boto/botocore botocore/data/logs, CreateLogGroup' }
AWS::MSK::Cluster: { pattern: '^[a-zA-Z0-9-]+$', evidence: seen, source: 'hashicorp/terraform-provider-aws#6653' }
AWS::MSK::Configuration: { pattern: '^[a-zA-Z0-9-]+$', evidence: inferred, source: 'CloudFormation template reference, Name' }
AWS::MSK::ServerlessCluster: { pattern: '^[a-zA-Z0-9-]+$', evidence: inferred, source: 'hashicorp/terraform-provider-aws#6653, for the other kind of cluster that CreateClusterV2 names' }
AWS::Neptune::DBParameterGroup: { pattern: '^[a-zA-Z](-?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/neptune, CreateDBParameterGroup' }
AWS::RDS::DBSubnetGroup: { pattern: '^[a-zA-Z][\w. -]*$', evidence: inferred, source: 'boto/botocore botocore/data/rds, CreateDBSubnetGroup' }
AWS::RDS::EventSubscription: { pattern: '^[a-zA-Z0-9-]+$', evidence: seen, source: 'hashicorp/terraform-provider-aws#38194' }
AWS::RDS::OptionGroup: { pattern: '^[a-zA-Z](-?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/rds, CreateOptionGroup' }
AWS::Redshift::ClusterParameterGroup: { pattern: '^[a-zA-Z](-?[a-zA-Z0-9])*$', evidence: inferred, source: 'boto/botocore botocore/data/redshift, CreateClusterParameterGroup' }
AWS::ResilienceHubV2::TestTemplate: { pattern: '(?i)^(?!aws)', evidence: inferred, source: 'boto/botocore botocore/data/resiliencehubv2, CreateTestTemplate' }
AWS::ResourceGroups::Group: { pattern: '(?i)^(?!aws)', evidence: inferred, source: 'boto/botocore botocore/data/resource-groups, CreateGroup' }
AWS::S3::Bucket: { excluded-by: [bucketNamePrefix, bucketNamespace=account-regional], evidence: inferred, source: 'boto/botocore botocore/data/s3, CreateBucket' }
AWS::S3Express::AccessPoint: { zone-of: bucket, evidence: inferred, source: 'CloudFormation template reference, Name' }
AWS::S3Express::DirectoryBucket: { zone-of: locationName, evidence: inferred, source: 'the pattern in the schema' }
AWS::S3Vectors::Index: { pattern: '^[a-z0-9][a-z0-9.-]*$', evidence: seen, source: 'CloudFormation template reference, IndexName; spiceai/docs#2077' }
AWS::S3Vectors::VectorBucket: { pattern: '^[a-z0-9][a-z0-9-]*$', evidence: inferred, source: 'CloudFormation template reference, VectorBucketName' }
AWS::SNS::Topic: { pattern: '^[\w-]+(\.fifo)?$', evidence: inferred, source: 'boto/botocore botocore/data/sns, CreateTopic' }
AWS::SQS::Queue: { pattern: '^[\w-]+(\.fifo)?$', evidence: inferred, source: 'boto/botocore botocore/data/sqs, CreateQueue' }
AWS::SSM::Document: { pattern: '(?i)^(?!aws|amazon|amzn)', evidence: inferred, source: 'boto/botocore botocore/data/ssm, CreateDocument' }
AWS::SSM::Parameter: { pattern: '(?i)^(?!/?(aws|ssm))([\w.-]+|(/[\w.-]+)+)$', evidence: inferred, source: 'boto/botocore botocore/data/ssm, PutParameter' }
AWS::SageMaker::ModelPackage: { excluded-by: [modelPackageGroupName], evidence: inferred, source: 'boto/botocore botocore/data/sagemaker, CreateModelPackage' }
AWS::SecretsManager::Secret: { pattern: '^[\w/+=.@!-]+$', evidence: inferred, source: 'boto/botocore botocore/data/secretsmanager, CreateSecret' }
AWS::StepFunctions::StateMachine: { pattern: '^[^\s<>{}\[\]?*"#%\\^|~`$\&,;:/]+$', evidence: inferred, source: 'boto/botocore botocore/data/stepfunctions, CreateStateMachine' }
AWS::VerifiedPermissions::Policy: { pattern: '^name/', evidence: inferred, source: 'boto/botocore botocore/data/verifiedpermissions, CreatePolicy' }
AWS::VerifiedPermissions::PolicyStoreAlias: { pattern: '^policy-store-alias/', evidence: inferred, source: 'boto/botocore botocore/data/verifiedpermissions, CreatePolicyStoreAlias' }
AWS::VerifiedPermissions::PolicyTemplate: { pattern: '^name/', evidence: inferred, source: 'boto/botocore botocore/data/verifiedpermissions, CreatePolicyTemplate' }
