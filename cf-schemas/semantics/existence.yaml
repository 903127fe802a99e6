# yaml-language-server: $schema=../../docs/schemas/existence.json
#
# Where resources exist, what identifies them and what is lost with them; see docs/user/protecting-data.md.
#
# The entries are model-written, from the services' API references. provider/build.rs compiles this file, and the
# provider's tests check every type against the metadata.

# Services and types whose resources belong to no region. A change of region leaves them alone.
global:
  - AWS::BCMDataExports
  - AWS::Billing
  - AWS::BillingConductor
  - AWS::Budgets
  - AWS::CE
  - AWS::CUR
  - AWS::Chatbot
  - AWS::CloudFront
  - AWS::GlobalAccelerator
  - AWS::IAM
  - AWS::Invoicing
  - AWS::NetworkManager
  - AWS::Notifications
  - AWS::NotificationsContacts
  - AWS::Organizations
  - AWS::Route53
  - AWS::Route53GlobalResolver
  - AWS::Route53RecoveryControl
  - AWS::Route53RecoveryReadiness
  - AWS::Shield
  - AWS::SupportApp
  - AWS::DirectConnect::DirectConnectGateway
  - AWS::DocDB::GlobalCluster
  - AWS::ECR::PublicRepository
  - AWS::Neptune::GlobalCluster
  - AWS::RDS::GlobalCluster
  - AWS::S3::MultiRegionAccessPoint
  - AWS::S3::MultiRegionAccessPointPolicy

# Services and types that the management account and a delegated administrator both manage. Their ids are unique across
# accounts, so the provider neither records nor checks an account.
# An Organization and its ResourcePolicy are omitted: DeleteOrganization and DeleteResourcePolicy take no id, so with
# other credentials they would delete another organization's.
organization-wide:
  - AWS::IdentityStore
  - AWS::SSO
  - AWS::Organizations::Account
  - AWS::Organizations::OrganizationalUnit
  - AWS::Organizations::Policy

# Types that hold data which a replacement does not get. Releases add types and remove none. The change report lists
# the new types to decide on; see docs/dev/refreshing-schemas.md.
stateful:
  # From cfn-lint's StatefulResources.json.
  - AWS::Backup::BackupVault
  - AWS::CloudFormation::Stack
  - AWS::Cognito::UserPool
  - AWS::DocDB::DBCluster
  - AWS::DocDB::DBInstance
  - AWS::DynamoDB::GlobalTable
  - AWS::DynamoDB::Table
  - AWS::EC2::Volume
  - AWS::EFS::FileSystem
  - AWS::EMR::Cluster
  - AWS::ElastiCache::CacheCluster
  - AWS::ElastiCache::ReplicationGroup
  - AWS::Elasticsearch::Domain
  - AWS::KMS::Key
  - AWS::Kinesis::Stream
  - AWS::Logs::LogGroup
  - AWS::Neptune::DBCluster
  - AWS::Neptune::DBInstance
  - AWS::OpenSearchService::Domain
  - AWS::Organizations::Account
  - AWS::RDS::DBCluster
  - AWS::RDS::DBInstance
  - AWS::Redshift::Cluster
  - AWS::S3::Bucket
  - AWS::SDB::Domain
  - AWS::SQS::Queue
  - AWS::SecretsManager::Secret
  # Others that store records, files, messages, backups, key material or users.
  - AWS::ACMPCA::CertificateAuthority
  - AWS::APS::Workspace
  - AWS::AgentRegistry::Registry
  - AWS::AmazonMQ::Broker
  - AWS::AuditManager::Assessment
  - AWS::Backup::LogicallyAirGappedBackupVault
  - AWS::Bedrock::Session
  - AWS::BedrockAgentCore::BrowserProfile
  - AWS::BedrockAgentCore::Dataset
  - AWS::BedrockAgentCore::Memory
  - AWS::Cases::Case
  - AWS::Cases::Domain
  - AWS::Cassandra::Keyspace
  - AWS::Cassandra::Table
  - AWS::Chime::AppInstance
  - AWS::Chime::Channel
  - AWS::CloudFront::KeyValueStore
  - AWS::CloudHSM::Cluster
  - AWS::CloudTrail::EventDataStore
  - AWS::CloudWatch::Space
  - AWS::CodeArtifact::Domain
  - AWS::CodeArtifact::Repository
  - AWS::CodeCommit::Repository
  - AWS::Cognito::IdentityPool
  - AWS::Connect::DataTable
  - AWS::Connect::Instance
  - AWS::CustomerProfiles::Domain
  - AWS::DSQL::Cluster
  - AWS::DataExchange::DataSet
  - AWS::DataZone::Domain
  - AWS::Detective::Graph
  - AWS::DirectoryService::MicrosoftAD
  - AWS::DirectoryService::SimpleAD
  - AWS::DocDBElastic::Cluster
  - AWS::DocDBElastic::ClusterSnapshot
  - AWS::DynamoDB::Backup
  - AWS::EC2::IPAM
  - AWS::EC2::Instance
  - AWS::EC2::Snapshot
  - AWS::ECR::PublicPremiumRepository
  - AWS::ECR::PublicRepository
  - AWS::ECR::Repository
  - AWS::EKS::Cluster
  - AWS::EMR::WALWorkspace
  - AWS::ElastiCache::ServerlessCache
  - AWS::ElastiCache::ServerlessCacheSnapshot
  - AWS::ElastiCache::Snapshot
  - AWS::Events::Archive
  - AWS::EventsV2::EventBus
  - AWS::FSx::Backup
  - AWS::FSx::FileCache
  - AWS::FSx::Snapshot
  - AWS::FSx::Volume
  - AWS::Forecast::Dataset
  - AWS::Glue::Catalog
  - AWS::Glue::Database
  - AWS::Glue::Registry
  - AWS::Glue::Schema
  - AWS::Grafana::Workspace
  - AWS::HealthAgent::Domain
  - AWS::HealthImaging::Datastore
  - AWS::HealthLake::FHIRDatastore
  - AWS::IoTAnalytics::Channel
  - AWS::IoTAnalytics::Datastore
  - AWS::IoTSiteWise::Dataset
  - AWS::KMS::ReplicaKey
  - AWS::Kendra::Index
  - AWS::Kinesis::Queue
  - AWS::KinesisAnalyticsV2::Snapshot
  - AWS::KinesisVideo::Stream
  - AWS::Lightsail::Bucket
  - AWS::Lightsail::Database
  - AWS::Lightsail::DatabaseSnapshot
  - AWS::Lightsail::Disk
  - AWS::Lightsail::DiskSnapshot
  - AWS::Lightsail::Instance
  - AWS::Lightsail::InstanceSnapshot
  - AWS::Location::GeofenceCollection
  - AWS::Location::Tracker
  - AWS::Logs::LogStream
  - AWS::MSK::Cluster
  - AWS::MSK::ServerlessCluster
  - AWS::MSK::Topic
  - AWS::MWAA::Environment
  - AWS::Macie::Session
  - AWS::MemoryDB::Cluster
  - AWS::MemoryDB::Snapshot
  - AWS::NeptuneGraph::Graph
  - AWS::NeptuneGraph::GraphSnapshot
  - AWS::ODB::AutonomousDatabase
  - AWS::ODB::AutonomousDatabaseBackup
  - AWS::ODB::CloudAutonomousVmCluster
  - AWS::ODB::CloudVmCluster
  - AWS::Omics::AnnotationStore
  - AWS::Omics::ReferenceStore
  - AWS::Omics::SequenceStore
  - AWS::Omics::VariantStore
  - AWS::OpenSearchMemory::Space
  - AWS::OpenSearchServerless::Collection
  - AWS::OpenSearchServerless::CollectionIndex
  - AWS::OpenSearchServerless::Index
  - AWS::PaymentCryptography::Key
  - AWS::Personalize::Dataset
  - AWS::QBusiness::Application
  - AWS::QBusiness::Index
  - AWS::QuickSight::Account
  - AWS::QuickSight::KnowledgeBase
  - AWS::RDS::ClusterSnapshot
  - AWS::RDS::DBShardGroup
  - AWS::RDS::DBSnapshot
  - AWS::Redshift::Snapshot
  - AWS::RedshiftServerless::Namespace
  - AWS::RedshiftServerless::Snapshot
  - AWS::Rekognition::Collection
  - AWS::Rekognition::Dataset
  - AWS::S3Express::DirectoryBucket
  - AWS::S3Outposts::Bucket
  - AWS::S3Tables::Table
  - AWS::S3Tables::TableBucket
  - AWS::S3Vectors::Index
  - AWS::S3Vectors::VectorBucket
  - AWS::SCN::Dataset
  - AWS::SCN::Instance
  - AWS::SES::ContactList
  - AWS::SES::MailManagerArchive
  - AWS::SMSVOICE::OptOutList
  - AWS::SSMIncidents::ReplicationSet
  - AWS::SSO::Instance
  - AWS::SageMaker::Domain
  - AWS::SageMaker::FeatureGroup
  - AWS::SageMaker::MlflowApp
  - AWS::SageMaker::MlflowTrackingServer
  - AWS::SageMaker::NotebookInstance
  - AWS::SageMaker::Space
  - AWS::SecurityAgent::AgentSpace
  - AWS::StorageGateway::Tape
  - AWS::StorageGateway::Volume
  - AWS::Timestream::Database
  - AWS::Timestream::InfluxDBBackup
  - AWS::Timestream::InfluxDBCluster
  - AWS::Timestream::InfluxDBInstance
  - AWS::Timestream::Table
  - AWS::VerifiedPermissions::PolicyStore
  - AWS::VoiceID::Domain
  - AWS::Wickr::Network
  - AWS::Wisdom::KnowledgeBase
  - AWS::WorkSpaces::Workspace
  - AWS::WorkspacesInstances::Volume
  # Types whose delete removes data from another resource, or takes a store along.
  - AWS::AmplifyGen3::App
  - AWS::AmplifyGen3::Environment
  - AWS::Bedrock::DataSource
  - AWS::Bedrock::KnowledgeBase
  - AWS::BedrockAgentCore::CapacityProvider
  - AWS::BedrockAgentCore::Harness
  - AWS::Cloud9::EnvironmentEC2
  - AWS::Connect::DataTableAttribute
  - AWS::CustomerProfiles::ObjectType
  - AWS::Kendra::DataSource
  - AWS::ObservabilityAdmin::S3TableIntegration
  - AWS::QBusiness::DataSource
  - AWS::SCN::Namespace
  - AWS::WorkspacesInstances::WorkspaceInstance

# A resource of a stateful type holds no data of its own if it has this property: its cluster has the storage.
stateless-with:
  AWS::DocDB::DBInstance: DBClusterIdentifier
  AWS::Neptune::DBInstance: DBClusterIdentifier
  AWS::RDS::DBInstance: DBClusterIdentifier

# Types that AWS deletes only when they are empty.
must-be-empty:
  - AWS::Backup::BackupVault
  - AWS::Backup::LogicallyAirGappedBackupVault
  - AWS::ECR::PublicRepository
  - AWS::ECR::Repository
  - AWS::S3::Bucket
  - AWS::S3Express::DirectoryBucket
  - AWS::S3Outposts::Bucket

# Outputs of any type, and the JSON values with which AWS rejects a delete. An object matches one with more properties,
# and a list matches if one of its elements does.
deletion-protections:
  deleteProtection: ['true']
  deletionProtected: ['true']
  deletionProtection: ['true', '"ACTIVE"', '"ENABLED"', '"prevent-all-deletion"', '{"mode": "ENABLED"}']
  deletionProtectionEnabled: ['true']
  disableApiTermination: ['true']
  enableTerminationProtection: ['true']
  instances: ['{"terminationProtected": true}']
  loadBalancerAttributes: ['{"key": "deletion_protection.enabled", "value": "true"}']
  replicas: ['{"deletionProtectionEnabled": true}']
  terminationProtectionEnabled: ['true']

# Identifiers that AWS derives from a name, so that they can be read before a create. In braces are a property, with
# its default after `=`, or one of `account`, `region`, `partition` and `domain`.
derived-identifiers:
  AWS::IAM::ManagedPolicy: "arn:{partition}:iam::{account}:policy{Path=/}{ManagedPolicyName}"
  AWS::SNS::Topic: "arn:{partition}:sns:{region}:{account}:{TopicName}"
  AWS::SQS::Queue: "https://sqs.{region}.{domain}/{account}/{QueueName}"
  AWS::StepFunctions::Activity: "arn:{partition}:states:{region}:{account}:activity:{Name}"
  AWS::StepFunctions::StateMachine: "arn:{partition}:states:{region}:{account}:stateMachine:{StateMachineName}"

# Identifiers with a part that AWS accepts as a name or as an ARN, so that one resource has two. A Delete spares the
# resource if the state also has it under the other one. The format is that of `derived-identifiers`, and ends with the
# part. List a part only if its name can mean nothing but that ARN.
name-or-arn-parts:
  AWS::ECS::Cluster: "arn:{partition}:ecs:{region}:{account}:cluster/{ClusterName}"
  AWS::ECS::ClusterCapacityProviderAssociations: "arn:{partition}:ecs:{region}:{account}:cluster/{Cluster}"
  AWS::ECS::PrimaryTaskSet: "arn:{partition}:ecs:{region}:{account}:cluster/{Cluster}"
  # A create returns the cluster as it was given, and a listing returns its name:
  # https://github.com/platform-engineering-labs/formae-plugin-aws/commit/7a17f76
  AWS::ECS::Service: "arn:{partition}:ecs:{region}:{account}:cluster/{Cluster}"
  AWS::ECS::TaskSet: "arn:{partition}:ecs:{region}:{account}:cluster/{Cluster}"
  AWS::Lambda::EventInvokeConfig: "arn:{partition}:lambda:{region}:{account}:function:{FunctionName}"
  AWS::Lambda::Function: "arn:{partition}:lambda:{region}:{account}:function:{FunctionName}"
  AWS::Lambda::Permission: "arn:{partition}:lambda:{region}:{account}:function:{FunctionName}"

# Calls that return a unique id or a creation time, for types whose model has neither. The type's read handler needs the
# same permission.
#   version:    of the AWS JSON protocol.
#   identifier: the field of the request that gets the resource's identifier; `fields` has the others.
#   result:     a JSON pointer into the response.
creation-stamps:
  - type: AWS::DynamoDB::Table
    service: dynamodb
    target: DynamoDB_20120810.DescribeTable
    version: "1.0"
    identifier: TableName
    fields: '{}'
    result: /Table/TableId
  # Log groups are sorted by name, so the exact match comes first.
  - type: AWS::Logs::LogGroup
    service: logs
    target: Logs_20140328.DescribeLogGroups
    version: "1.1"
    identifier: logGroupNamePrefix
    fields: '{"limit": 1}'
    result: /logGroups/0/creationTime
  - type: AWS::SQS::Queue
    service: sqs
    target: AmazonSQS.GetQueueAttributes
    version: "1.0"
    identifier: QueueUrl
    fields: '{"AttributeNames": ["CreatedTimestamp"]}'
    result: /Attributes/CreatedTimestamp
