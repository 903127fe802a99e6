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
# `protectData: true` refuses every replacement and delete of all three. Releases add types and remove none. A type that is
# neither here nor under `stateless` is a store too, and the change report lists it.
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

# The other reviewed types, by service. They hold nothing that a replacement does not get. A type that is neither here
# nor under `stateful` is a store. No command adds to this list; see docs/dev/refreshing-schemas.md.
stateless:
  AWS::ACMPCA: [Certificate, CertificateAuthorityActivation, Permission]
  AWS::AIOps: [InvestigationGroup]
  AWS::APIPortal: [DiscoveryConfiguration, DiscoveryEnablement, ManagedApi, OrganizationDiscoveryConfiguration, Portal,
    PortalPublication, Product, ProductApiPage, ProductDisplayOrder, ProductManagedApiAssociation, ProductPage,
    ProductSharingPolicy]
  AWS::APS: [AnomalyDetector, ResourcePolicy, RuleGroupsNamespace, Scraper]
  AWS::ARCRegionSwitch: [Plan]
  AWS::ARCZonalShift: [AutoshiftObserverNotificationStatus, ZonalAutoshiftConfiguration]
  AWS::AWSExternalAnthropic: [Workspace]
  AWS::AccessAnalyzer: [Analyzer, ArchiveRule]
  AWS::AccountAccess: [Application, Entitlement]
  AWS::AgentRegistry: [Publisher, RegistryRecord]
  AWS::AmazonMQ: [Configuration]
  AWS::Amplify: [App, Branch, Domain, Webhook]
  AWS::AmplifyGen3: [DomainAssociation, IntegrationConfiguration, IntegrationConnection, NetworkConnector]
  AWS::AmplifyUIBuilder: [Component, Form, Theme]
  AWS::ApiGateway: [Account, ApiKey, Authorizer, BasePathMapping, BasePathMappingV2, ClientCertificate, Deployment,
    DocumentationPart, DocumentationVersion, DomainName, DomainNameAccessAssociation, DomainNameV2, GatewayResponse,
    Method, Model, RequestValidator, Resource, RestApi, Stage, UsagePlan, UsagePlanKey, VpcLink]
  AWS::ApiGatewayV2: [Api, ApiGatewayManagedOverrides, ApiMapping, Authorizer, Deployment, DomainName, Integration,
    IntegrationResponse, Model, PortalProduct, Route, RouteResponse, RoutingRule, Stage, VpcLink]
  AWS::AppConfig: [Application, Deployment, DeploymentStrategy, Environment, ExperimentDefinition, ExperimentRun,
    Extension, ExtensionAssociation, HostedConfigurationVersion]
  AWS::AppFabric: [AppAuthorization, AppBundle, Ingestion, IngestionDestination]
  AWS::AppFlow: [Connector, ConnectorProfile, Flow]
  AWS::AppIntegrations: [Application, DataIntegration, EventIntegration]
  AWS::AppRunner: [AutoScalingConfiguration, ObservabilityConfiguration, Service, VpcConnector, VpcIngressConnection]
  AWS::AppStream: [AppBlock, AppBlockBuilder, Application, ApplicationEntitlementAssociation,
    ApplicationFleetAssociation, DirectoryConfig, Entitlement, Fleet, ImageBuilder, Stack, StackFleetAssociation,
    StackUserAssociation, User]
  AWS::AppSync: [Api, ApiCache, ApiKey, ChannelNamespace, DataSource, DomainName, DomainNameApiAssociation,
    FunctionConfiguration, GraphQLApi, Resolver, SourceApiAssociation, Type]
  AWS::AppTest: [TestCase]
  AWS::ApplicationAutoScaling: [ScalableTarget, ScalingPolicy]
  AWS::ApplicationInsights: [Application]
  AWS::ApplicationSignals: [Discovery, GroupingConfiguration, InstrumentationConfig, ServiceLevelObjective]
  AWS::Assurance: [Environment]
  AWS::Athena: [CapacityReservation, DataCatalog, NamedQuery, PreparedStatement, SystemTables, WorkGroup]
  AWS::AuditManager: [AssessmentFramework, Control]
  AWS::AutoScaling: [AutoScalingGroup, LaunchConfiguration, LifecycleHook, ScalingPolicy, ScheduledAction, WarmPool]
  AWS::AutoScalingPlans: [ScalingPlan]
  AWS::B2BI: [Capability, Partnership, Profile, Transformer]
  AWS::BCM: [Dashboard, ScheduledReport]
  AWS::BCMDataExports: [Export]
  AWS::Backup: [BackupAccessPoint, BackupPlan, BackupSelection, Framework, LegalHold, ReportPlan, RestoreTestingPlan,
    RestoreTestingSelection, TieringConfiguration]
  AWS::BackupExternal: [Appliance, ApplianceNode, ResourceProvider, ResourceTarget]
  AWS::BackupGateway: [Hypervisor]
  AWS::Batch: [ComputeEnvironment, ConsumableResource, JobDefinition, JobQueue, QuotaShare, SchedulingPolicy,
    ServiceEnvironment]
  AWS::BcmPricingCalculator: [BillEstimate, BillScenario, WorkloadEstimate]
  AWS::Bedrock: [Agent, AgentAlias, ApplicationInferenceProfile, AutomatedReasoningPolicy,
    AutomatedReasoningPolicyVersion, Blueprint, DataAutomationLibrary, DataAutomationProject,
    EnforcedGuardrailConfiguration, Flow, FlowAlias, FlowVersion, Guardrail, GuardrailVersion, IntelligentPromptRouter,
    KnowledgeBasePolicy, Prompt, PromptVersion, ResourcePolicy, RetrievalInstruction]
  AWS::BedrockAgentCore: [ApiKeyCredentialProvider, BrowserCustom, CodeInterpreterCustom, ConfigurationBundle,
    ConsentPortal, Evaluator, Gateway, GatewayRateLimit, GatewayRule, GatewayTarget, HarnessEndpoint,
    OAuth2CredentialProvider, OnlineEvaluationConfig, PaymentConnector, PaymentCredentialProvider, PaymentManager,
    Policy, PolicyEngine, ResourcePolicy, Runtime, RuntimeEndpoint, WorkloadIdentity]
  AWS::BedrockMantle: [Project]
  AWS::Billing: [BillingView]
  AWS::BillingConductor: [BillingGroup, CustomLineItem, PricingPlan, PricingRule]
  AWS::Braket: [SpendingLimit]
  AWS::Budgets: [Budget, BudgetsAction]
  AWS::CE: [AnomalyMonitor, AnomalySubscription, CostCategory]
  AWS::CUR: [ReportDefinition]
  AWS::Cases: [CaseRule, Field, Layout, RelatedItem, Template]
  AWS::Cassandra: [Type]
  AWS::CertificateManager: [Account, AcmeDomainValidation, AcmeEndpoint, AcmeExternalAccountBinding, Certificate]
  AWS::Chatbot: [CustomAction, MicrosoftTeamsChannelConfiguration, SlackChannelConfiguration]
  AWS::Chime: [AppInstanceBot, AppInstanceUser, ChannelFlow, MediaInsightsPipelineConfiguration,
    MediaPipelineKinesisVideoStreamPool, SipMediaApplication, VoiceConnector]
  AWS::CleanRooms: [AnalysisTemplate, Collaboration, ConfiguredTable, ConfiguredTableAssociation, IdMappingTable,
    IdNamespaceAssociation, IntermediateTable, Membership, PrivacyBudgetTemplate]
  AWS::CleanRoomsML: [ConfiguredModelAlgorithm, ConfiguredModelAlgorithmAssociation, TrainingDataset]
  AWS::CloudExtensions: [Profile, ProfileEntry]
  AWS::CloudFormation: [ChangeSet, GeneratedTemplate, GuardHook, HookDefaultVersion, HookTypeConfig, HookVersion,
    LambdaHook, ModuleDefaultVersion, ModuleVersion, PublicTypeVersion, Publisher, ResourceDefaultVersion,
    ResourceVersion, StackSet, TypeActivation, TypePolicy]
  AWS::CloudFront: [CachePolicy, CloudFrontOriginAccessIdentity, ConnectionFunction, ConnectionGroup,
    ContinuousDeploymentPolicy, DistributionTenant, FieldLevelEncryptionConfig, FieldLevelEncryptionProfile, Function,
    KeyGroup, MonitoringSubscription, OriginAccessControl, OriginRequestPolicy, PublicKey, RealtimeLogConfig,
    ResponseHeadersPolicy, TrustStore, VpcOrigin]
  AWS::CloudTrail: [Channel, Dashboard, ResourcePolicy, Trail]
  AWS::CloudWatch: [AccessGrant, AccessProfile, Alarm, AlarmMuteRule, Alert, AnomalyDetector, CompositeAlarm, Dashboard,
    Domain, DomainAccessGrantForOrganization, DomainForOrganization, Experiment, InsightRule, Integration, LogAlarm,
    MetricDataQueryDefinition, MetricStream, OTelEnrichment, OmniDashboard, ResourceMetricsConfiguration, View]
  AWS::CodeArtifact: [PackageGroup]
  AWS::CodeBuild: [Fleet, Project, ReportGroup, SourceCredential]
  AWS::CodeConnections: [Connection, Host]
  AWS::CodeDeploy: [Application, DeploymentConfig, DeploymentGroup]
  AWS::CodeGuruProfiler: [ProfilingGroup]
  AWS::CodeGuruReviewer: [RepositoryAssociation]
  AWS::CodePipeline: [CustomActionType, Pipeline, Webhook]
  AWS::CodeStarConnections: [Connection, RepositoryLink, SyncConfiguration]
  AWS::CodeStarNotifications: [NotificationRule]
  AWS::Cognito: [CIMDPolicy, IdentityPoolPrincipalTag, IdentityPoolRoleAttachment, LogDeliveryConfiguration,
    ManagedLoginBranding, Terms, UserPoolClient, UserPoolClientSessionConfigurationAttachment, UserPoolDomain,
    UserPoolGroup, UserPoolIdentityProvider, UserPoolRegionalConfigurationAttachment, UserPoolReplica,
    UserPoolResourceServer, UserPoolRiskConfigurationAttachment, UserPoolSessionConfigurationAttachment,
    UserPoolUICustomizationAttachment, UserPoolUserToGroupAttachment]
  AWS::Comprehend: [DocumentClassifier, DocumentClassifierEndpoint, EntityRecognizer, EntityRecognizerEndpoint,
    Flywheel]
  AWS::ComputeOptimizer: [AutomationRule]
  AWS::Config: [AggregationAuthorization, ConfigRule, ConfigurationAggregator, ConfigurationRecorder, ConformancePack,
    Connector, DeliveryChannel, OrganizationConfigRule, OrganizationConformancePack, RemediationConfiguration,
    StoredQuery]
  AWS::Connect: [AgentStatus, AnalyticsDashboard, AnalyticsWidget, ApprovedOrigin, ContactFlow, ContactFlowAlias,
    ContactFlowModule, ContactFlowModuleAlias, ContactFlowModuleVersion, ContactFlowVersion, DataLakeAssociation,
    DataTableRecord, EmailAddress, EvaluationForm, HoursOfOperation, InstanceStorageConfig, IntegrationAssociation,
    Metric, Notification, PredefinedAttribute, Prompt, Queue, QuickConnect, RoutingProfile, Rule, SecurityKey,
    SecurityProfile, TaskTemplate, TestCase, TrafficDistributionGroup, UseCase, UserHierarchyGroup,
    UserHierarchyStructure, View, ViewVersion, Vocabulary, Workspace]
  AWS::ConnectCampaigns: [Campaign]
  AWS::ConnectCampaignsV2: [Campaign, InstanceIntegration, InstanceOnboarding]
  AWS::ControlTower: [EnabledBaseline, EnabledControl, LandingZone]
  AWS::CredentialBroker: [CredentialProvider, CredentialProviderPool]
  AWS::CustomerProfiles: [CalculatedAttributeDefinition, DomainObjectType, EventStream, EventTrigger, Integration,
    IntentDefinition, Recommender, RecommenderFilter, RecommenderSchema, SegmentDefinition]
  AWS::DAX: [Cluster, ParameterGroup, SubnetGroup]
  AWS::DLM: [LifecyclePolicy]
  AWS::DMS: [Certificate, DataMigration, DataProvider, Endpoint, EventSubscription, InstanceProfile, MigrationProject,
    ReplicationConfig, ReplicationInstance, ReplicationSubnetGroup, ReplicationTask]
  AWS::DRS: [LaunchConfigurationTemplate, RecoveryPlan, ReplicationConfigurationTemplate, SourceNetwork]
  AWS::DSQL: [Stream]
  AWS::DataBrew: [Dataset, Job, Project, Recipe, Ruleset, Schedule]
  AWS::DataExchange: [EventAction]
  AWS::DataPipeline: [Pipeline]
  AWS::DataSync: [Agent, LocationAzureBlob, LocationEFS, LocationFSxLustre, LocationFSxONTAP, LocationFSxOpenZFS,
    LocationFSxWindows, LocationHDFS, LocationNFS, LocationObjectStorage, LocationS3, LocationSMB, StorageSystem, Task]
  AWS::DataZone: [Connection, DataSource, Designation, DomainUnit, Environment, EnvironmentActions,
    EnvironmentBlueprintConfiguration, EnvironmentProfile, FormType, GroupProfile, Owner, PolicyGrant, Project,
    ProjectMembership, ProjectProfile, SubscriptionTarget, UserProfile]
  AWS::Deadline: [Budget, Farm, Fleet, LicenseEndpoint, Limit, MeteredProduct, Monitor, Queue, QueueEnvironment,
    QueueFleetAssociation, QueueLimitAssociation, StorageProfile, Worker]
  AWS::Detective: [MemberInvitation, OrganizationAdmin]
  AWS::DevOpsAgent: [AgentSpace, Asset, Association, PrivateConnection, Service, Trigger]
  AWS::DevOpsGuru: [LogAnomalyDetectionIntegration, NotificationChannel, ResourceCollection]
  AWS::DeviceFarm: [DevicePool, InstanceProfile, NetworkProfile, Project, TestGridProject, Upload, VPCEConfiguration]
  AWS::DirectConnect: [Connection, DirectConnectGateway, DirectConnectGatewayAssociation, Lag, PrivateVirtualInterface,
    PublicVirtualInterface, ResiliencyGroup, TransitVirtualInterface]
  AWS::DocDB: [DBClusterParameterGroup, DBSubnetGroup, EventSubscription, GlobalCluster]
  AWS::EC2: [ApplicationStatusCheck, CapacityManagerDataExport, CapacityReservation, CapacityReservationFleet,
    CarrierGateway, ClientVpnAuthorizationRule, ClientVpnEndpoint, ClientVpnRoute, ClientVpnTargetNetworkAssociation,
    CustomerGateway, DHCPOptions, EC2Fleet, EIPAssociation, EgressOnlyInternetGateway,
    EnclaveCertificateIamRoleAssociation, FcaPolicy, FcaPolicyAssociation, FlowLog, FpgaImage,
    GatewayRouteTableAssociation, Host, IPAMAllocation, IPAMPool, IPAMPoolCidr, IPAMPrefixListResolver,
    IPAMPrefixListResolverTarget, IPAMResourceDiscovery, IPAMResourceDiscoveryAssociation, IPAMScope, IPv4Pool,
    InstanceConnectEndpoint, InstanceEventWindow, InternetGateway, IpPoolRouteTableAssociation,
    IpamExternalResourceVerificationToken, IpamInternetRegistryAssociation, LaunchTemplate, LocalGatewayRoute,
    LocalGatewayRouteTable, LocalGatewayRouteTableVPCAssociation,
    LocalGatewayRouteTableVirtualInterfaceGroupAssociation, LocalGatewayVirtualInterface,
    LocalGatewayVirtualInterfaceGroup, NatGateway, NetworkAcl, NetworkInsightsAccessScope,
    NetworkInsightsAccessScopeAnalysis, NetworkInsightsAnalysis, NetworkInsightsPath, NetworkInterface,
    NetworkInterfaceAttachment, NetworkPerformanceMetricSubscription, PlacementGroup, PrefixList, Route, RouteServer,
    RouteServerAssociation, RouteServerEndpoint, RouteServerPeer, RouteServerPropagation, RouteTable, SecondaryNetwork,
    SecurityGroup, SecurityGroupEgress, SecurityGroupIngress, SecurityGroupVpcAssociation, SnapshotBlockPublicAccess,
    SpotFleet, SqlHaStandbyDetectedInstance, Subnet, SubnetCidrBlock, SubnetCidrReservation,
    SubnetNetworkAclAssociation, SubnetRouteTableAssociation, TrafficMirrorFilter, TrafficMirrorFilterRule,
    TrafficMirrorSession, TrafficMirrorTarget, TransitGateway, TransitGatewayAttachment,
    TransitGatewayAttachmentNatConfiguration, TransitGatewayConnect, TransitGatewayConnectPeer,
    TransitGatewayMeteringPolicy, TransitGatewayMeteringPolicyEntry, TransitGatewayMulticastDomain,
    TransitGatewayMulticastDomainAssociation, TransitGatewayMulticastGroupMember, TransitGatewayMulticastGroupSource,
    TransitGatewayNetworkFunctionAttachment, TransitGatewayPeeringAttachment, TransitGatewayPolicyTable,
    TransitGatewayPolicyTableAssociation, TransitGatewayPolicyTableEntry, TransitGatewayRoute, TransitGatewayRouteTable,
    TransitGatewayRouteTableAssociation, TransitGatewayRouteTablePropagation, TransitGatewayVpcAttachment, VPC,
    VPCBlockPublicAccessExclusion, VPCBlockPublicAccessOptions, VPCCidrBlock, VPCDHCPOptionsAssociation,
    VPCEncryptionControl, VPCEndpoint, VPCEndpointConnectionNotification, VPCEndpointService,
    VPCEndpointServicePermissions, VPCGatewayAttachment, VPCPeeringConnection, VPNConcentrator, VPNConnection,
    VPNConnectionRoute, VPNGateway, VerifiedAccessEndpoint, VerifiedAccessGroup, VerifiedAccessInstance,
    VerifiedAccessTrustProvider, VolumeAttachment]
  AWS::ECR: [PullThroughCacheRule, PullTimeUpdateExclusion, RegistryPolicy, RegistryScanningConfiguration,
    ReplicationConfiguration, RepositoryCreationTemplate, SigningConfiguration]
  AWS::ECS: [CapacityProvider, Cluster, ClusterCapacityProviderAssociations, Daemon, DaemonTaskDefinition,
    ExpressGatewayService, Gateway, GatewayClusterAssociations, PrimaryTaskSet, Service, TaskDefinition, TaskSet]
  AWS::EFS: [AccessPoint, MountTarget]
  AWS::EKS: [AccessEntry, Addon, Capability, CertificateAuthority, FargateProfile, IdentityProviderConfig, Nodegroup,
    PodIdentityAssociation]
  AWS::EMR: [InstanceFleetConfig, InstanceGroupConfig, SecurityConfiguration, Step, Studio, StudioSessionMapping]
  AWS::EMRContainers: [Endpoint, JobTemplate, SecurityConfiguration, VirtualCluster]
  AWS::EMRServerless: [Application]
  AWS::EVS: [Environment]
  AWS::ElastiCache: [GlobalReplicationGroup, ParameterGroup, SubnetGroup, User, UserGroup]
  AWS::ElasticBeanstalk: [Application, ApplicationVersion, ConfigurationTemplate, Environment]
  AWS::ElasticLoadBalancing: [LoadBalancer]
  AWS::ElasticLoadBalancingProxy: [CertificateAssociation, Proxy]
  AWS::ElasticLoadBalancingV2: [Listener, ListenerRule, LoadBalancer, TargetGroup, TrustStore, TrustStoreRevocation]
  AWS::ElementalInference: [Dictionary, Feed]
  AWS::EntityResolution: [IdMappingWorkflow, IdNamespace, MatchingWorkflow, PolicyStatement, SchemaMapping]
  AWS::EventSchemas: [Discoverer, Registry, RegistryPolicy, Schema]
  AWS::Events: [ApiDestination, Connection, Endpoint, EventBus, EventBusPolicy, Rule]
  AWS::EventsV2: [EventSource, ResourcePolicy, Subscriber]
  AWS::Evidently: [Experiment, Feature, Launch, Project, Segment]
  AWS::FIS: [ExperimentTemplate, TargetAccountConfiguration]
  AWS::FMS: [ApplicationsList, NotificationChannel, Policy, ProtocolsList, ResourceSet]
  AWS::FSx: [ClusterPeer, DataRepositoryAssociation, S3AccessPointAttachment, SnapmirrorPolicy, SnapmirrorRelationship,
    SnapshotPolicy, StorageVirtualMachine, StorageVirtualMachinePeer]
  AWS::FinSpace: [Environment]
  AWS::Forecast: [DatasetGroup]
  AWS::FraudDetector: [Detector, EntityType, EventType, Label, List, Outcome, Variable]
  AWS::GameLift: [Alias, Build, ContainerFleet, ContainerGroupDefinition, Fleet, GameServerGroup, GameSessionQueue,
    Location, MatchmakingConfiguration, MatchmakingRuleSet, Script]
  AWS::GameLiftStreams: [Application, StreamGroup]
  AWS::GlobalAccelerator: [CrossAccountAttachment, EndpointGroup, Listener]
  AWS::Glue: [Blueprint, Classifier, Connection, ConnectionType, Crawler, CustomEntityType,
    DataCatalogEncryptionSettings, DataQualityRuleset, IdentityCenterConfiguration, Integration,
    IntegrationResourceProperty, Job, MLTransform, Partition, SchemaVersion, SchemaVersionMetadata,
    SecurityConfiguration, Session, TableOptimizer, Trigger, UsageProfile, UserDefinedFunction, Workflow]
  AWS::GreengrassV2: [ComponentVersion, Deployment]
  AWS::GroundStation: [Config, DataflowEndpointGroup, DataflowEndpointGroupV2, MissionProfile]
  AWS::GuardDuty: [CustomDetectionRuleAssociation, Detector, Filter, IPSet, MalwareProtectionPlan, Master, Member,
    PublishingDestination, ThreatEntitySet, ThreatIntelSet, TrustedEntitySet]
  AWS::HealthLake: [DataTransformationProfile]
  AWS::IAM: [Group, GroupPolicy, InstanceProfile, ManagedPolicy, OIDCProvider, Role, RolePolicy, SAMLProvider,
    ServerCertificate, ServiceLinkedRole, UserPolicy, VirtualMFADevice, WorkloadIdentityProvider,
    WorkloadIdentityTemplate]
  AWS::IVS: [AdConfiguration, Channel, EncoderConfiguration, IngestConfiguration, PlaybackKeyPair,
    PlaybackRestrictionPolicy, PublicKey, RecordingConfiguration, Stage, StorageConfiguration, StreamKey]
  AWS::IVSChat: [LoggingConfiguration, Room]
  AWS::IdentityStore: [Group, GroupMembership]
  AWS::ImageBuilder: [Component, ContainerRecipe, DistributionConfiguration, Image, ImagePipeline, ImageRecipe,
    InfrastructureConfiguration, LifecyclePolicy, Workflow]
  AWS::Inspector: [AssessmentTarget, AssessmentTemplate, ResourceGroup]
  AWS::InspectorV2: [CisScanConfiguration, CodeSecurityIntegration, CodeSecurityScanConfiguration, Connector, Filter]
  AWS::Interconnect: [Connection]
  AWS::InternetMonitor: [Monitor]
  AWS::Invoicing: [InvoiceUnit, ProcurementPortalPreference]
  AWS::IoT: [AccountAuditConfiguration, Authorizer, BillingGroup, CACertificate, Certificate, CertificateProvider,
    Command, CustomMetric, Dimension, DomainConfiguration, EncryptionConfiguration, FleetMetric, Job, JobTemplate,
    Logging, MitigationAction, OTAUpdate, Policy, PolicyPrincipalAttachment, ProvisioningTemplate,
    ResourceSpecificLogging, RoleAlias, ScheduledAudit, SecurityProfile, SoftwarePackage, SoftwarePackageVersion,
    Stream, Thing, ThingGroup, ThingPrincipalAttachment, ThingType, TopicRule, TopicRuleDestination]
  AWS::IoTAnalytics: [Dataset, Pipeline]
  AWS::IoTCoreDeviceAdvisor: [SuiteDefinition]
  AWS::IoTEvents: [AlarmModel, DetectorModel, Input]
  AWS::IoTFleetHub: [Application]
  AWS::IoTFleetWise: [Campaign, DecoderManifest, Fleet, ModelManifest, SignalCatalog, StateTemplate, Vehicle]
  AWS::IoTManagedIntegrations: [AccountAssociation, CloudConnector, CredentialLocker, ManagedThing, OtaTask,
    ProvisioningProfile]
  AWS::IoTSecureTunneling: [Tunnel]
  AWS::IoTSiteWise: [AccessPolicy, Application, Asset, AssetModel, ComputationModel, Dashboard, Gateway, Pipeline,
    Portal, Project, Task, Workspace]
  AWS::IoTTwinMaker: [ComponentType, Entity, Scene, SyncJob, Workspace]
  AWS::IoTWireless: [Destination, DeviceProfile, FuotaTask, MulticastGroup, NetworkAnalyzerConfiguration,
    PartnerAccount, ServiceProfile, TaskDefinition, WirelessDevice, WirelessDeviceImportTask, WirelessGateway]
  AWS::KMS: [Alias]
  AWS::KafkaConnect: [Connector, CustomPlugin, WorkerConfiguration]
  AWS::Kendra: [Faq, FeaturedResultsSet, QuerySuggestionsBlockList, Thesaurus]
  AWS::KendraRanking: [ExecutionPlan]
  AWS::Kinesis: [Channel, ResourcePolicy, StreamConsumer]
  AWS::KinesisAnalyticsV2: [Application]
  AWS::KinesisFirehose: [DeliveryStream]
  AWS::KinesisVideo: [SignalingChannel]
  AWS::LakeFormation: [DataCellsFilter, DataLakeSettings, Permissions, PrincipalPermissions, Resource, Tag,
    TagAssociation]
  AWS::Lambda: [Alias, CapacityProvider, CodeSigningConfig, EventInvokeConfig, EventSourceMapping, Function, Layer,
    LayerVersion, LayerVersionPermission, MicrovmImage, NetworkConnector, Permission, ResourcePolicy, Runtime,
    RuntimeAlias, RuntimeVersion, Url, Version, WebFunction, WebFunctionEndpoint, WebFunctionRevision]
  AWS::LaunchWizard: [Deployment]
  AWS::Lex: [Bot, BotAlias, BotVersion, ResourcePolicy]
  AWS::LicenseManager: [Grant, License, LicenseAssetGroup, LicenseAssetRuleSet, LicenseConfiguration, ReportGenerator]
  AWS::LicenseManagerLinuxSubscriptions: [SubscriptionProvider]
  AWS::LicenseManagerUserSubscriptions: [LicenseServerEndpoint]
  AWS::Lightsail: [Alarm, Certificate, ContactMethod, Container, Distribution, LoadBalancer, LoadBalancerTlsCertificate]
  AWS::Location: [APIKey, Map, PlaceIndex, RouteCalculator, TrackerConsumer]
  AWS::Logs: [AccountPolicy, Delivery, DeliveryDestination, DeliverySource, Destination, Integration,
    LogAnomalyDetector, MetricFilter, QueryDefinition, ResourcePolicy, ScheduledQuery, StorageTierPolicy,
    SubscriptionFilter, Transformer]
  AWS::LookoutEquipment: [InferenceScheduler]
  AWS::LookoutVision: [Project]
  AWS::M2: [Application, Deployment, Environment]
  AWS::MGN: [Application, Connector, LaunchConfigurationTemplate, NetworkMigrationDefinition,
    ReplicationConfigurationTemplate, Wave]
  AWS::MPA: [ApprovalTeam, IdentitySource]
  AWS::MSK: [BatchScramSecret, Channel, ClusterPolicy, Configuration, Replicator, VpcConnection]
  AWS::MWAAServerless: [Workflow]
  AWS::Macie: [AllowList, CustomDataIdentifier, FindingsFilter, Member]
  AWS::ManagedBlockchain: [Accessor]
  AWS::MediaConnect: [Bridge, BridgeOutput, BridgeSource, DestinationEndpoint, Flow, FlowEntitlement, FlowMediaStream,
    FlowOutput, FlowSource, FlowVpcInterface, Gateway, RouterInput, RouterNetworkInterface, RouterOutput,
    SourceEndpoint]
  AWS::MediaConvert: [CertificateAssociation, JobTemplate, Preset, Queue]
  AWS::MediaLive: [ChannelPlacementGroup, CloudWatchAlarmTemplate, CloudWatchAlarmTemplateGroup, Cluster,
    EventBridgeRuleTemplate, EventBridgeRuleTemplateGroup, Input, InputSecurityGroup, Multiplex, Multiplexprogram,
    Network, Node, SdiSource, SignalMap]
  AWS::MediaPackage: [Asset, Channel, OriginEndpoint, PackagingConfiguration, PackagingGroup]
  AWS::MediaPackageV2: [Channel, ChannelGroup, ChannelPolicy, OriginEndpoint, OriginEndpointPolicy]
  AWS::MediaTailor: [Channel, ChannelPolicy, Function, LiveSource, PlaybackConfiguration, PrefetchSchedule, Program,
    SourceLocation, VodSource]
  AWS::MemoryDB: [ACL, MultiRegionCluster, ParameterGroup, SubnetGroup, User]
  AWS::Neptune: [DBClusterParameterGroup, DBParameterGroup, DBSubnetGroup, EventSubscription, GlobalCluster]
  AWS::NeptuneGraph: [PrivateGraphEndpoint]
  AWS::NetworkFirewall: [ContainerAssociation, Firewall, FirewallPolicy, LoggingConfiguration, RuleGroup,
    TLSInspectionConfiguration, VpcEndpointAssociation]
  AWS::NetworkFlowMonitor: [Monitor, PerformanceMonitor, Scope]
  AWS::NetworkManager: [ConnectAttachment, ConnectPeer, Connection, ContextStore, ContextStoreAssociation, CoreNetwork,
    CoreNetworkPrefixListAssociation, CustomerGatewayAssociation, Device, DirectConnectGatewayAttachment, GlobalNetwork,
    Link, LinkAssociation, Site, SiteToSiteVpnAttachment, SseConnect, SseConnectTransitGatewayAttachment,
    TransitGatewayPeering, TransitGatewayRegistration, TransitGatewayRouteTableAttachment, VpcAttachment]
  AWS::NetworkMonitor: [Monitor, Probe]
  AWS::NetworkSecurityManager: [Deployment, Policy, Rule, Scope, Template]
  AWS::NimbleStudio: [LaunchProfile, StreamingImage, Studio, StudioComponent]
  AWS::Notifications: [ChannelAssociation, EventRule, ManagedNotificationAccountContactAssociation,
    ManagedNotificationAdditionalChannelAssociation, NotificationConfiguration, NotificationHub,
    OrganizationalUnitAssociation]
  AWS::NotificationsContacts: [EmailContact]
  AWS::NovaAct: [WorkflowDefinition]
  AWS::ODB: [CloudExadataInfrastructure, OdbNetwork, OdbPeeringConnection]
  AWS::OSIS: [Pipeline, PipelineEndpoint]
  AWS::Oam: [Link, Sink]
  AWS::ObservabilityAdmin: [Connector, DatasetIntegration, OrganizationCentralizationRule, OrganizationTelemetryRule,
    TelemetryEnrichment, TelemetryPipelines, TelemetryRule]
  AWS::Omics: [Configuration, RunCache, RunGroup, Workflow, WorkflowVersion]
  AWS::OpenSearch: [DataSource]
  AWS::OpenSearchServerless: [AccessPolicy, CollectionGroup, LifecyclePolicy, SecurityConfig, SecurityPolicy,
    VpcEndpoint]
  AWS::OpenSearchService: [Application, ReplicationPeer]
  AWS::OpsWorksCM: [Server]
  AWS::Organizations: [Organization, OrganizationalUnit, Policy, ResourcePolicy]
  AWS::Outposts: [Outpost, Site]
  AWS::PCAConnectorAD: [Connector, DirectoryRegistration, ServicePrincipalName, Template,
    TemplateGroupAccessControlEntry]
  AWS::PCAConnectorSCEP: [Challenge, Connector]
  AWS::PCS: [Cluster, ComputeNodeGroup, Queue]
  AWS::PI: [PerfReports]
  AWS::Panorama: [ApplicationInstance, Package, PackageVersion]
  AWS::PaymentCryptography: [Alias]
  AWS::Personalize: [Campaign, DatasetGroup, EventTracker, Filter, MetricAttribution, Recommender, Schema, Solution]
  AWS::Pinpoint: [InAppTemplate]
  AWS::Pipes: [Pipe]
  AWS::Polly: [Lexicon]
  AWS::PricingPlanManager: [Subscription]
  AWS::Proton: [EnvironmentAccountConnection, EnvironmentTemplate, ServiceTemplate]
  AWS::QBusiness: [DataAccessor, Permission, Plugin, Retriever, WebExperience]
  AWS::QLDB: [Stream]
  AWS::QuickSight: [ActionConnector, Agent, Analysis, ApprovalPolicy, Assignment, Brand, CustomPermissions,
    Customization, DLPSetting, Dashboard, DataSet, DataSource, Flow, Folder, Group, LimitsProfile,
    OAuthClientApplication, RefreshSchedule, Space, Template, Theme, Topic, TopicV2, VPCConnection]
  AWS::RAM: [Permission, PermissionAssociation, PrincipalAssociation, ResourceAssociation, ResourceShare,
    SourceAssociation]
  AWS::RDS: [CustomDBEngineVersion, DBClusterEndpoint, DBClusterParameterGroup, DBParameterGroup, DBProxy,
    DBProxyEndpoint, DBProxyTargetGroup, DBSubnetGroup, Deployment, EventSubscription, GlobalCluster, Integration,
    OptionGroup]
  AWS::RTBFabric: [InboundExternalLink, Link, LinkRoutingRule, OutboundExternalLink, RequesterGateway, ResponderGateway]
  AWS::RUM: [AppMonitor]
  AWS::Rbin: [Rule]
  AWS::Redshift: [ClusterParameterGroup, ClusterSubnetGroup, EndpointAccess, EndpointAuthorization, EventSubscription,
    Integration, QEV2IdcApplication, RedshiftIdcApplication, ScheduledAction, SnapshotCopyGrant, SnapshotSchedule,
    UsageLimit]
  AWS::RedshiftServerless: [ExpressConfiguration, Workgroup]
  AWS::RefactorSpaces: [Application, Environment, Route, Service]
  AWS::Rekognition: [Project, StreamProcessor]
  AWS::ResilienceHub: [App, ResiliencyPolicy]
  AWS::ResilienceHubV2: [Policy, ScoringConfiguration, Service, ServiceFunction, System, TestTemplate, UserJourney]
  AWS::ResourceExplorer2: [DefaultViewAssociation, Index, View]
  AWS::ResourceGroups: [Group, TagSyncTask]
  AWS::RoboMaker: [Fleet, Robot, RobotApplication, RobotApplicationVersion, SimulationApplication,
    SimulationApplicationVersion]
  AWS::RolesAnywhere: [CRL, Profile, TrustAnchor]
  AWS::Route53: [CidrCollection, DNSSEC, DelegationSet, HealthCheck, HealthCheckSource, KeySigningKey,
    QueryLoggingConfig, RecordSet, RecordSetProtection, TrafficPolicy, TrafficPolicyInstance]
  AWS::Route53GlobalResolver: [AccessSource, AccessToken, CoreNetworkEndpoint, DnsView, FirewallDomainList,
    FirewallRule, GlobalResolver, HostedZoneAssociation]
  AWS::Route53Profiles: [Profile, ProfileAssociation, ProfileResourceAssociation]
  AWS::Route53RecoveryControl: [Cluster, ControlPanel, RoutingControl, SafetyRule]
  AWS::Route53RecoveryReadiness: [Cell, ReadinessCheck, RecoveryGroup, ResourceSet]
  AWS::Route53Resolver: [FirewallConfig, FirewallDomainList, FirewallRuleGroup, FirewallRuleGroupAssociation,
    OutpostResolver, ResolverConfig, ResolverDNSSECConfig, ResolverEndpoint, ResolverQueryLoggingConfig,
    ResolverQueryLoggingConfigAssociation, ResolverRule, ResolverRuleAssociation]
  AWS::S3: [AccessGrant, AccessGrantsInstance, AccessGrantsLocation, AccessPoint, BucketPolicy, MultiRegionAccessPoint,
    MultiRegionAccessPointPolicy, StorageLens, StorageLensGroup]
  AWS::S3Express: [AccessPoint, BucketPolicy]
  AWS::S3Files: [AccessPoint, FileSystem, FileSystemPolicy, MountTarget]
  AWS::S3ObjectLambda: [AccessPoint, AccessPointPolicy]
  AWS::S3Outposts: [AccessPoint, BucketPolicy, Endpoint]
  AWS::S3Tables: [Namespace, StorageLens, TableBucketPolicy, TablePolicy]
  AWS::S3Vectors: [VectorBucketPolicy]
  AWS::SCN: [DataIntegrationFlow]
  AWS::SES: [ConfigurationSet, ConfigurationSetEventDestination, CustomVerificationEmailTemplate, DedicatedIpPool,
    EmailIdentity, EmailIdentityCertificate, MailManagerAddonInstance, MailManagerAddonSubscription,
    MailManagerAddressList, MailManagerIngressPoint, MailManagerRelay, MailManagerRuleSet, MailManagerTrafficPolicy,
    MultiRegionEndpoint, ReceiptFilter, ReceiptRule, ReceiptRuleSet, Template, Tenant, VdmAttributes]
  AWS::SMSVOICE: [ConfigurationSet, NotifyConfiguration, Pool, ProtectConfiguration, RcsAgent, Registration,
    RegistrationAttachment, ResourcePolicy, VerifiedDestinationNumber]
  AWS::SNS: [Subscription, Topic, TopicInlinePolicy, TopicPolicy]
  AWS::SQS: [QueueInlinePolicy]
  AWS::SSM: [Association, CloudConnector, DefaultHostManagementConfiguration, Document, MaintenanceWindow,
    MaintenanceWindowTarget, MaintenanceWindowTask, OpsItem, Parameter, PatchBaseline, ResourceDataSync, ResourcePolicy,
    ServiceSetting]
  AWS::SSMContacts: [Contact, ContactChannel, Plan, Rotation]
  AWS::SSMGuiConnect: [Preferences]
  AWS::SSMIncidents: [ResponsePlan]
  AWS::SSMQuickSetup: [ConfigurationManager, LifecycleAutomation]
  AWS::SSO: [Application, ApplicationAssignment, Assignment, InstanceAccessControlAttributeConfiguration, PermissionSet,
    TrustedTokenIssuer]
  AWS::SageMaker: [AIWorkloadConfig, Action, Algorithm, App, AppImageConfig, Artifact, ClusterSchedulerConfig,
    CodeRepository, ComputeQuota, Context, DataQualityJobDefinition, Device, DeviceFleet, Endpoint, EndpointConfig,
    EndpointPolicy, Experiment, ExperimentTrialComponent, Extension, Hub, HumanTaskUi, HyperParameterTuningJob, Image,
    ImageVersion, InferenceComponent, InferenceExperiment, InferenceRouter, Model, ModelBiasJobDefinition, ModelCard,
    ModelExplainabilityJobDefinition, ModelPackage, ModelPackageGroup, ModelQualityJobDefinition, MonitoringSchedule,
    NotebookInstanceLifecycleConfig, PartnerApp, Pipeline, ProcessingJob, Project, StudioLifecycleConfig,
    TrialComponent, Workforce, Workteam]
  AWS::Scheduler: [Schedule, ScheduleGroup]
  AWS::SecretsManager: [ResourcePolicy, RotationSchedule, SecretTargetAttachment]
  AWS::SecurityAgent: [Application, Artifact, Integration, Pentest, PrivateConnection, SecurityRequirementPack,
    TargetDomain]
  AWS::SecurityHub: [ActionTarget, AggregatorV2, AutomationRule, AutomationRuleV2, ConfigurationPolicy, Connector,
    ConnectorV2, DelegatedAdmin, FindingAggregator, Hub, HubV2, Insight, OrganizationConfiguration, PolicyAssociation,
    ProductSubscription, SecurityControl, Standard]
  AWS::SecurityLake: [AwsLogSource, DataLake, Subscriber, SubscriberNotification]
  AWS::ServerlessRepo: [Application]
  AWS::ServiceCatalog: [AcceptedPortfolioShare, CloudFormationProduct, LaunchNotificationConstraint,
    LaunchRoleConstraint, LaunchTemplateConstraint, Portfolio, PortfolioPrincipalAssociation,
    PortfolioProductAssociation, PortfolioShare, ResourceUpdateConstraint, ServiceAction, ServiceActionAssociation,
    StackSetConstraint, TagOption, TagOptionAssociation]
  AWS::ServiceCatalogAppRegistry: [Application, AttributeGroup, AttributeGroupAssociation, ResourceAssociation]
  AWS::ServiceDiscovery: [HttpNamespace, Instance, PrivateDnsNamespace, PublicDnsNamespace, Service]
  AWS::Shield: [DRTAccess, ProactiveEngagement, Protection, ProtectionGroup]
  AWS::Signer: [ProfilePermission, SigningProfile]
  AWS::SimSpaceWeaver: [Simulation]
  AWS::StepFunctions: [Activity, StateMachine, StateMachineAlias, StateMachineVersion]
  AWS::StorageGateway: [NFSFileShare, SMBFileShare, TapePool]
  AWS::SupportApp: [AccountAlias, SlackChannelConfiguration, SlackWorkspaceConfiguration]
  AWS::SupportAuthZ: [SupportPermit]
  AWS::Synthetics: [Canary, Group]
  AWS::SystemsManagerSAP: [Application]
  AWS::Textract: [Adapter]
  AWS::Timestream: [ScheduledQuery]
  AWS::Transcribe: [CallAnalyticsCategory, MedicalVocabulary, Vocabulary, VocabularyFilter]
  AWS::Transfer: [Agreement, Certificate, Connector, HostKey, Profile, Server, User, WebApp, Workflow]
  AWS::Translate: [ParallelData, Terminology]
  AWS::UXC: [AccountCustomization]
  AWS::VerifiedPermissions: [IdentitySource, Policy, PolicyStoreAlias, PolicyTemplate]
  AWS::VpcLattice: [AccessLogSubscription, AuthPolicy, DomainVerification, Listener, ResourceConfiguration,
    ResourceGateway, ResourcePolicy, Rule, Service, ServiceNetwork, ServiceNetworkResourceAssociation,
    ServiceNetworkServiceAssociation, ServiceNetworkVpcAssociation, TargetGroup]
  AWS::WAFv2: [IPSet, LoggingConfiguration, RegexPatternSet, RuleGroup, WebACL, WebACLAssociation]
  AWS::WellArchitected: [AgentContext, AgentGoal, AgentOrganizationalProfile, AgentProfile, AgentProfilePolicy, Lens,
    Profile, ReviewTemplate, Workload]
  AWS::Wisdom: [AIAgent, AIAgentVersion, AIGuardrail, AIGuardrailVersion, AIPrompt, AIPromptVersion, Assistant,
    AssistantAssociation, Content, ContentAssociation, MessageTemplate, MessageTemplateVersion, QuickResponse]
  AWS::WorkSpaces: [ConnectionAlias, Directory, WorkspaceIpGroup, WorkspacesPool]
  AWS::WorkSpacesThinClient: [Environment]
  AWS::WorkSpacesWeb: [BrowserSettings, DataProtectionSettings, IdentityProvider, IpAccessSettings, NetworkSettings,
    Portal, SessionLogger, TrustStore, UserAccessLoggingSettings, UserSettings]
  AWS::WorkspacesInstances: [VolumeAssociation]
  AWS::XRay: [Group, ResourcePolicy, SamplingRule, TransactionSearchConfig]
