# yaml-language-server: $schema=../../docs/schemas/existence.json
#
# Where resources exist, what identifies them and what is lost with them; see docs/user/protecting-data.md.
#
# The entries are model-written, from the services' API references. crates/lifecycle/build.rs compiles this file, and the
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

# Types that hold something which a replacement does not get. The class decides what `pulumi up` refuses by default:
#   store:    a replacement, and any delete.
#   identity: a replacement. The class is for identities and logs. A refused delete would hold back the run's later
#             deletes, such as that of an open port.
#   machine:  nothing.
# `protectData: true` refuses every replacement and delete of all three. Releases add types and remove none. The change
# report lists the new types to decide on; see docs/dev/refreshing-schemas.md.
stateful:
  # From cfn-lint's StatefulResources.json.
  AWS::Backup::BackupVault: store
  AWS::CloudFormation::Stack: store
  AWS::Cognito::UserPool: store
  AWS::DocDB::DBCluster: store
  AWS::DocDB::DBInstance: store
  AWS::DynamoDB::GlobalTable: store
  AWS::DynamoDB::Table: store
  AWS::EC2::Volume: store
  AWS::EFS::FileSystem: store
  AWS::EMR::Cluster: store
  AWS::ElastiCache::CacheCluster: store
  AWS::ElastiCache::ReplicationGroup: store
  AWS::Elasticsearch::Domain: store
  AWS::KMS::Key: store
  AWS::Kinesis::Stream: store
  AWS::Neptune::DBCluster: store
  AWS::Neptune::DBInstance: store
  AWS::OpenSearchService::Domain: store
  AWS::Organizations::Account: store
  AWS::RDS::DBCluster: store
  AWS::RDS::DBInstance: store
  AWS::Redshift::Cluster: store
  AWS::S3::Bucket: store
  AWS::SDB::Domain: store
  AWS::SQS::Queue: store
  AWS::SecretsManager::Secret: store
  # Others that store records, files, messages, backups, key material or users.
  AWS::ACMPCA::CertificateAuthority: store
  AWS::APS::Workspace: store
  AWS::AgentRegistry::Registry: store
  AWS::AmazonMQ::Broker: store
  AWS::AppConfig::ConfigurationProfile: store
  AWS::AuditManager::Assessment: store
  AWS::Backup::LogicallyAirGappedBackupVault: store
  AWS::Bedrock::Session: store
  AWS::BedrockAgentCore::BrowserProfile: store
  AWS::BedrockAgentCore::Dataset: store
  AWS::BedrockAgentCore::Memory: store
  AWS::Cases::Case: store
  AWS::Cases::Domain: store
  AWS::Cassandra::Keyspace: store
  AWS::Cassandra::Table: store
  AWS::Chime::AppInstance: store
  AWS::Chime::Channel: store
  AWS::CloudFront::KeyValueStore: store
  AWS::CloudHSM::Cluster: store
  AWS::CloudTrail::EventDataStore: store
  AWS::CloudWatch::Space: store
  AWS::CodeArtifact::Domain: store
  AWS::CodeArtifact::Repository: store
  AWS::CodeCommit::Repository: store
  AWS::Cognito::IdentityPool: store
  AWS::Connect::DataTable: store
  AWS::Connect::Instance: store
  AWS::CustomerProfiles::Domain: store
  AWS::DSQL::Cluster: store
  AWS::DataExchange::DataSet: store
  AWS::DataZone::Domain: store
  AWS::Detective::Graph: store
  AWS::DirectoryService::MicrosoftAD: store
  AWS::DirectoryService::SimpleAD: store
  AWS::DocDBElastic::Cluster: store
  AWS::DocDBElastic::ClusterSnapshot: store
  AWS::DynamoDB::Backup: store
  AWS::EC2::IPAM: store
  AWS::EC2::Snapshot: store
  AWS::ECR::PublicPremiumRepository: store
  AWS::ECR::PublicRepository: store
  AWS::ECR::Repository: store
  AWS::EKS::Cluster: store
  AWS::EMR::WALWorkspace: store
  AWS::ElastiCache::ServerlessCache: store
  AWS::ElastiCache::ServerlessCacheSnapshot: store
  AWS::ElastiCache::Snapshot: store
  AWS::Events::Archive: store
  AWS::EventsV2::EventBus: store
  AWS::FSx::Backup: store
  AWS::FSx::FileCache: store
  AWS::FSx::Snapshot: store
  AWS::FSx::Volume: store
  AWS::Forecast::Dataset: store
  AWS::Glue::Catalog: store
  AWS::Glue::Database: store
  AWS::Glue::Registry: store
  AWS::Glue::Schema: store
  AWS::Glue::Table: store
  AWS::Grafana::Workspace: store
  AWS::HealthAgent::Domain: store
  AWS::HealthImaging::Datastore: store
  AWS::HealthLake::FHIRDatastore: store
  AWS::IoTAnalytics::Channel: store
  AWS::IoTAnalytics::Datastore: store
  AWS::IoTSiteWise::Dataset: store
  AWS::KMS::ReplicaKey: store
  AWS::Kendra::Index: store
  AWS::Kinesis::Queue: store
  AWS::KinesisAnalyticsV2::Snapshot: store
  AWS::KinesisVideo::Stream: store
  AWS::Lightsail::Bucket: store
  AWS::Lightsail::Database: store
  AWS::Lightsail::DatabaseSnapshot: store
  AWS::Lightsail::Disk: store
  AWS::Lightsail::DiskSnapshot: store
  AWS::Lightsail::Instance: store
  AWS::Lightsail::InstanceSnapshot: store
  AWS::Location::GeofenceCollection: store
  AWS::Location::Tracker: store
  AWS::MSK::Cluster: store
  AWS::MSK::ServerlessCluster: store
  AWS::MSK::Topic: store
  AWS::MWAA::Environment: store
  AWS::Macie::Session: store
  AWS::MemoryDB::Cluster: store
  AWS::MemoryDB::Snapshot: store
  AWS::NeptuneGraph::Graph: store
  AWS::NeptuneGraph::GraphSnapshot: store
  AWS::ODB::AutonomousDatabase: store
  AWS::ODB::AutonomousDatabaseBackup: store
  AWS::ODB::CloudAutonomousVmCluster: store
  AWS::ODB::CloudVmCluster: store
  AWS::Omics::AnnotationStore: store
  AWS::Omics::ReferenceStore: store
  AWS::Omics::SequenceStore: store
  AWS::Omics::VariantStore: store
  AWS::OpenSearchMemory::Space: store
  AWS::OpenSearchServerless::Collection: store
  AWS::OpenSearchServerless::CollectionIndex: store
  AWS::OpenSearchServerless::Index: store
  AWS::PaymentCryptography::Key: store
  AWS::Personalize::Dataset: store
  AWS::QBusiness::Application: store
  AWS::QBusiness::Index: store
  AWS::QuickSight::Account: store
  AWS::QuickSight::KnowledgeBase: store
  AWS::RDS::ClusterSnapshot: store
  AWS::RDS::DBShardGroup: store
  AWS::RDS::DBSnapshot: store
  AWS::Redshift::Snapshot: store
  AWS::RedshiftServerless::Namespace: store
  AWS::RedshiftServerless::Snapshot: store
  AWS::Rekognition::Collection: store
  AWS::Rekognition::Dataset: store
  AWS::S3Express::DirectoryBucket: store
  AWS::S3Outposts::Bucket: store
  AWS::S3Tables::Table: store
  AWS::S3Tables::TableBucket: store
  AWS::S3Vectors::Index: store
  AWS::S3Vectors::VectorBucket: store
  AWS::SCN::Dataset: store
  AWS::SCN::Instance: store
  AWS::SES::ContactList: store
  AWS::SES::MailManagerArchive: store
  AWS::SMSVOICE::OptOutList: store
  AWS::SSMIncidents::ReplicationSet: store
  AWS::SSO::Instance: store
  AWS::SageMaker::Cluster: store
  AWS::SageMaker::Domain: store
  AWS::SageMaker::FeatureGroup: store
  AWS::SageMaker::MlflowApp: store
  AWS::SageMaker::MlflowTrackingServer: store
  AWS::SageMaker::NotebookInstance: store
  AWS::SageMaker::Space: store
  AWS::SecurityAgent::AgentSpace: store
  AWS::StorageGateway::Tape: store
  AWS::StorageGateway::Volume: store
  AWS::Timestream::Database: store
  AWS::Timestream::InfluxDBBackup: store
  AWS::Timestream::InfluxDBCluster: store
  AWS::Timestream::InfluxDBInstance: store
  AWS::Timestream::Table: store
  AWS::VerifiedPermissions::PolicyStore: store
  AWS::VoiceID::Domain: store
  AWS::Wickr::Network: store
  AWS::Wisdom::KnowledgeBase: store
  AWS::WorkSpaces::Workspace: store
  AWS::WorkspacesInstances::Volume: store
  # Types whose delete removes data from another resource, or takes a store along.
  AWS::AmplifyGen3::App: store
  AWS::AmplifyGen3::Environment: store
  AWS::Bedrock::DataSource: store
  AWS::Bedrock::KnowledgeBase: store
  AWS::BedrockAgentCore::CapacityProvider: store
  AWS::BedrockAgentCore::Harness: store
  AWS::Cloud9::EnvironmentEC2: store
  AWS::Connect::DataTableAttribute: store
  AWS::CustomerProfiles::ObjectType: store
  AWS::Kendra::DataSource: store
  AWS::ObservabilityAdmin::S3TableIntegration: store
  AWS::QBusiness::DataSource: store
  AWS::SCN::Namespace: store
  AWS::ServiceCatalog::CloudFormationProvisionedProduct: store
  AWS::WorkspacesInstances::WorkspaceInstance: store
  # Logs. A stream has the class of its group, whose delete it would otherwise hold back.
  AWS::Logs::LogGroup: identity
  AWS::Logs::LogStream: identity
  # Users, with their passwords, access keys or ids.
  AWS::Cognito::UserPoolUser: identity
  AWS::Connect::User: identity
  AWS::IAM::User: identity
  AWS::IdentityStore::User: identity
  AWS::SageMaker::UserProfile: identity
  # Keys whose private half AWS has generated.
  AWS::EC2::KeyPair: identity
  AWS::Lightsail::KeyPair: identity
  # Addresses, name servers and numbers that AWS assigns, and that others have recorded.
  AWS::CloudFront::AnycastIpList: identity
  AWS::CloudFront::Distribution: identity
  AWS::Connect::PhoneNumber: identity
  AWS::EC2::EIP: identity
  AWS::GlobalAccelerator::Accelerator: identity
  AWS::Lightsail::Domain: identity
  AWS::Lightsail::StaticIp: identity
  AWS::Route53::HostedZone: identity
  AWS::SMSVOICE::PhoneNumber: identity
  AWS::SMSVOICE::SenderId: identity
  # Most instances are replaced routinely, as for each new image.
  AWS::EC2::Instance: machine

# A resource of a stateful type holds nothing of its own if its inputs have this property: its cluster has the storage,
# or its owner has the private key.
stateless-with:
  AWS::DocDB::DBInstance: DBClusterIdentifier
  AWS::EC2::KeyPair: PublicKeyMaterial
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

# Calls that return a unique id or a creation time, for types whose model has none that the provider recognizes. A time
# of the last change serves too, because a resource that was created again has a later one. The type's read handler needs
# the same permission.
#   request: `target`, `version` and `body` of the AWS JSON protocol, or the `action` and `path` of a GET. `$ID` stands
#            for the resource's identifier.
#   result:  a JSON pointer into the response.
creation-stamps:
  - type: AWS::DynamoDB::GlobalTable
    service: dynamodb
    request:
      target: DynamoDB_20120810.DescribeTable
      version: "1.0"
      body: '{"TableName": $ID}'
    result: /Table/TableId
  - type: AWS::DynamoDB::Table
    service: dynamodb
    request:
      target: DynamoDB_20120810.DescribeTable
      version: "1.0"
      body: '{"TableName": $ID}'
    result: /Table/TableId
  - type: AWS::ECR::Repository
    service: ecr
    request:
      target: AmazonEC2ContainerRegistry_V20150921.DescribeRepositories
      version: "1.1"
      body: '{"repositoryNames": [$ID]}'
    result: /repositories/0/createdAt
  - type: AWS::Events::EventBus
    service: events
    request:
      target: AWSEvents.DescribeEventBus
      version: "1.1"
      body: '{"Name": $ID}'
    result: /CreationTime
  - type: AWS::Kinesis::Stream
    service: kinesis
    request:
      target: Kinesis_20131202.DescribeStreamSummary
      version: "1.1"
      body: '{"StreamName": $ID}'
    result: /StreamDescriptionSummary/StreamCreationTimestamp
  - type: AWS::Lambda::Function
    service: lambda
    request:
      action: GetFunction
      path: /2015-03-31/functions/$ID
    result: /Configuration/LastModified
  # Log groups are sorted by name, so the exact match comes first.
  - type: AWS::Logs::LogGroup
    service: logs
    request:
      target: Logs_20140328.DescribeLogGroups
      version: "1.1"
      body: '{"logGroupNamePrefix": $ID, "limit": 1}'
    result: /logGroups/0/creationTime
  - type: AWS::SQS::Queue
    service: sqs
    request:
      target: AmazonSQS.GetQueueAttributes
      version: "1.0"
      body: '{"QueueUrl": $ID, "AttributeNames": ["CreatedTimestamp"]}'
    result: /Attributes/CreatedTimestamp
  - type: AWS::SSM::Parameter
    service: ssm
    request:
      target: AmazonSSM.GetParameters
      version: "1.1"
      body: '{"Names": [$ID]}'
    result: /Parameters/0/LastModifiedDate
  - type: AWS::StepFunctions::StateMachine
    service: states
    request:
      target: AWSStepFunctions.DescribeStateMachine
      version: "1.0"
      body: '{"stateMachineArn": $ID, "includedData": "METADATA_ONLY"}'
    result: /creationDate
