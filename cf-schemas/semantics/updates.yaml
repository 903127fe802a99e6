# yaml-language-server: $schema=../../docs/schemas/updates.json
#
# Facts about update handlers that no schema states; see docs/decisions/0004-patches-use-the-live-model.md.
#
# Paths use CloudFormation names, `/` between them and `*` for a list element. The rows are model-written from their
# sources. `evidence` is one of:
#   seen:     the source reports the behavior on AWS.
#   handler:  read in the handler's source, given as `repository@commit module files`. AWS may run a newer version.
#   inferred: anything else, such as an API reference. Take that from the botocore of scripts/service-names.txt.
# The provider's build script compiles this file, and its tests check every type and path against the metadata.

# Write-only values that an update omits while they are unchanged: sending them has an effect, and the handler keeps
# what it does not get. If anything below a path changes, all of it is sent. A wrong row loses a value.
#   unless-changed: other paths whose change needs the value. It is still omitted under `ignoreChanges`.
#   if-ignored:     the row applies only under `ignoreChanges`, where the program's value is a placeholder.
#   assumed:        an imported resource is assumed to have the program's value, which is recorded but not sent.
#   one-time:       the value starts an action or applies only at creation. It is `assumed`, and not sent after a failure.
#   rejected:       AWS rejects the unchanged value, so it is not sent after a failure either.
#   when, is:       the row applies only if the old and the new inputs have one of these values at this path.
#   tags-only:      the row applies only to an update that sends nothing but tags, not even another write-only input.
#                   It does not apply after a failure, or if the schema rejects what the read has at its paths, which
#                   are top-level. The patch then has no operation in them.
#   beside:         the same for an update that sends nothing but these top-level inputs, and tags if `tags-only` is set.
#   effect:         what any other update does to the resource by sending them. The preview warns about it.
# A row whose `when`, `tags-only` or `beside` is unmet counts as absent, also under `ignoreChanges`.
not-resent:
  - type: AWS::AmazonMQ::Broker
    paths: [Configuration, EngineVersion, Users]
    tags-only: true
    effect: reboots the broker
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::AmazonMQ::Broker
    paths: [LdapServerMetadata]
    tags-only: true
    beside: [Configuration, EngineVersion, HostInstanceType, Logs, MaintenanceWindowStartTime, SecurityGroups]
    effect: reboots the broker
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # RabbitMQ takes its user only at creation, and rejects an update that has one.
  - type: AWS::AmazonMQ::Broker
    paths: [Users]
    when: EngineType
    is: [RABBITMQ]
    one-time: true
    source: https://github.com/go-to-k/cdkd/issues/9953
    evidence: seen
  # An import of the definition deletes the methods and responses that are declared beside it.
  - type: AWS::ApiGateway::RestApi
    paths: [Body, BodyS3Location]
    unless-changed: [Mode, Parameters]
    source: API Gateway API reference, PutRestApi; https://github.com/aws/aws-cdk/issues/24601
    evidence: inferred
  - type: AWS::ApiGatewayV2::Api
    paths: [Body, BodyS3Location]
    source: https://github.com/go-to-k/cdkd/issues/5260
    evidence: seen
  # Options of the import.
  - type: AWS::ApiGatewayV2::Api
    paths: [BasePath, FailOnWarnings]
    unless-changed: [Body, BodyS3Location]
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::AppFabric::AppAuthorization
    paths: [Credential]
    tags-only: true
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::Backup::BackupVault
    paths: [LockConfiguration]
    tags-only: true
    effect: starts the lock's grace period again
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # Fargate rejects both. On EC2, a change of the instances needs them.
  - type: AWS::Batch::ComputeEnvironment
    paths: [ReplaceComputeEnvironment, UpdatePolicy]
    when: ComputeResources/Type
    is: [FARGATE, FARGATE_SPOT]
    one-time: true
    source: https://github.com/go-to-k/cdkd/issues/6822
    evidence: seen
  # A resent value requests an update of the image, which BEST_FIT rejects. Only a change of the instances needs it.
  - type: AWS::Batch::ComputeEnvironment
    paths: [ComputeResources/UpdateToLatestImageVersion]
    unless-changed:
      - ComputeResources/AllocationStrategy
      - ComputeResources/BidPercentage
      - ComputeResources/Ec2Configuration
      - ComputeResources/Ec2KeyPair
      - ComputeResources/ImageId
      - ComputeResources/InstanceRole
      - ComputeResources/InstanceTypes
      - ComputeResources/LaunchTemplate
      - ComputeResources/PlacementGroup
      - ComputeResources/SecurityGroupIds
      - ComputeResources/Subnets
      - ComputeResources/Tags
      - ComputeResources/Type
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::BedrockAgentCore::ApiKeyCredentialProvider
    paths: [ApiKey]
    tags-only: true
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::BedrockAgentCore::OAuth2CredentialProvider
    paths: [Oauth2ProviderConfigInput]
    tags-only: true
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  # The handler takes a list of regions for a request to add one.
  - type: AWS::Cassandra::Keyspace
    paths: [ReplicationSpecification]
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # The handler would create every stack instance again.
  - type: AWS::CloudFormation::StackSet
    paths: [StackInstancesGroup]
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation@7245f76d aws-cloudformation-stackset InstancesAnalyzer.java
    evidence: handler
  - type: AWS::CloudFront::KeyValueStore
    paths: [ImportSource]
    one-time: true
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::Connect::User
    paths: [Password]
    one-time: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-user UpdateHandler.java
    evidence: handler
  - type: AWS::Connect::Workspace
    paths: [Media]
    tags-only: true
    effect: imports the media again
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::DMS::Endpoint
    paths:
      - DocDbSettings
      - GcpMySQLSettings
      - KafkaSettings
      - MicrosoftSqlServerSettings
      - MongoDbSettings
      - OracleSettings
      - Password
      - RedisSettings
      - RedshiftSettings
      - S3Settings
    tags-only: true
    beside: [ExtraConnectionAttributes]
    source: https://github.com/go-to-k/cdkd/issues/6788; https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::DataSync::LocationAzureBlob
    paths: [AzureBlobSasConfiguration]
    tags-only: true
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::DataSync::LocationFSxONTAP
    paths: [Protocol]
    tags-only: true
    beside: [Subdirectory]
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::DocDB::DBCluster
    paths: [MasterUserPassword]
    unless-changed: [ManageMasterUserPassword]
    assumed: true
    source: DocumentDB API reference, ModifyDBCluster
    evidence: inferred
  - type: AWS::DocDB::DBCluster
    paths: [RotateMasterUserPassword]
    one-time: true
    source: DocumentDB API reference, ModifyDBCluster
    evidence: inferred
  - type: AWS::DocDBElastic::Cluster
    paths: [AdminUserPassword]
    assumed: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-docdbelastic@6685bb8d aws-docdbelastic-cluster RequestTranslator.java
    evidence: handler
  # Only a `SeedCapacity` is write-only. A table's tags are in its replicas.
  - type: AWS::DynamoDB::GlobalTable
    paths: [GlobalSecondaryIndexes, WriteProvisionedThroughputSettings]
    beside: [Replicas, StreamSpecification]
    effect: resets the scaling targets
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::DynamoDB::GlobalTable
    paths: [Replicas]
    beside: [StreamSpecification]
    effect: resets the scaling targets
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::EC2::SecurityGroup
    paths: [SecurityGroupIngress]
    tags-only: true
    effect: revokes a rule and adds it again
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::EC2::TransitGatewayVpcAttachment
    paths: [AddSubnetIds, RemoveSubnetIds]
    source: aws-cloudformation/aws-cloudformation-resource-providers-transitgateway@0f3447c9 aws-ec2-transitgatewayvpcattachment Update.java
    evidence: handler
  - type: AWS::EC2::VPNConnection
    paths: [VpnTunnelOptionsSpecifications]
    tags-only: true
    effect: modifies each tunnel
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::ECS::Service
    paths: [ForceNewDeployment]
    source: ECS API reference, UpdateService
    evidence: inferred
  # The handler takes a replica's zone for a change of the replication, which cannot be modified.
  - type: AWS::EFS::FileSystem
    paths: [ReplicationConfiguration]
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::ElastiCache::ReplicationGroup
    paths: [NodeGroupConfiguration, NumNodeGroups]
    assumed: true
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8739
    evidence: seen
  - type: AWS::ElastiCache::User
    paths: [Passwords]
    tags-only: true
    beside: [AccessString]
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::ElasticBeanstalk::Environment
    paths: [OptionSettings]
    tags-only: true
    effect: starts a deployment
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  # The parent is conditionally create-only, so the user would otherwise be omitted from an edit of that too.
  - type: AWS::Elasticsearch::Domain
    paths: [AdvancedSecurityOptions/MasterUserOptions]
    unless-changed: [AdvancedSecurityOptions]
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::FSx::StorageVirtualMachine
    paths: [SvmAdminPassword]
    tags-only: true
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  # A resent period enables rotation again, which fails for a disabled key.
  - type: AWS::KMS::Key
    paths: [RotationPeriodInDays]
    unless-changed: [EnableKeyRotation]
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms@f2d71685 key BaseHandlerStd.java
    evidence: handler
  - type: AWS::KinesisAnalyticsV2::Application
    paths: [ApplicationConfiguration, RunConfiguration]
    tags-only: true
    effect: restarts the application
    source: https://github.com/go-to-k/cdkd/issues/6821
    evidence: seen
  # Only UpdateFunctionCode sets the architecture.
  - type: AWS::Lambda::Function
    paths: [Code]
    unless-changed: [Architectures]
    source: https://github.com/go-to-k/cdk-real-drift/issues/1596
    evidence: seen
  - type: AWS::Lightsail::Database
    paths: [MasterUserPassword]
    assumed: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-lightsail@1f83e5a8 aws-lightsail-database Database.java, Translator.java
    evidence: handler
  - type: AWS::Lightsail::Database
    paths: [RotateMasterUserPassword]
    one-time: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-lightsail@1f83e5a8 aws-lightsail-database Database.java, Translator.java
    evidence: handler
  - type: AWS::MediaLive::Input
    paths: [Destinations]
    tags-only: true
    beside: [InputSecurityGroups, Name]
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # The handler sends both, passwords included, if either differs.
  - type: AWS::MemoryDB::User
    paths: [AccessString, AuthenticationMode]
    unless-changed: [AccessString, AuthenticationMode]
    source: aws-cloudformation/aws-cloudformation-resource-providers-memorydb@7fd50380 aws-memorydb-user UpdateHandler.java
    evidence: handler
  # The mappings are the only other input that can change.
  - type: AWS::OpenSearchServerless::Index
    paths: [Settings]
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::OpenSearchService::Domain
    paths: [AdvancedSecurityOptions]
    tags-only: true
    effect: writes the master user again
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::Organizations::Account
    paths: [RoleName]
    one-time: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-organizations@e9c0335e aws-organizations-account UpdateHandler.java
    evidence: handler
  - type: AWS::RDS::DBCluster
    paths: [MasterUserPassword]
    unless-changed: [ManageMasterUserPassword, MasterUserAuthenticationType]
    assumed: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbcluster Translator.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [MasterUserPassword]
    unless-changed: [ManageMasterUserPassword, MasterUserAuthenticationType]
    assumed: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance Translator.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [TdeCredentialPassword]
    unless-changed: [TdeCredentialArn]
    assumed: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance Translator.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [UseDefaultProcessorFeatures]
    unless-changed: [ProcessorFeatures]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance Translator.java
    evidence: handler
  # A resent key restarts the replication of backups.
  - type: AWS::RDS::DBInstance
    paths: [AutomaticBackupReplicationKmsKeyId]
    unless-changed: [AutomaticBackupReplicationRegion, AutomaticBackupReplicationRetentionPeriod, BackupRetentionPeriod]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance ResourceModelHelper.java
    evidence: handler
  # The handler rejects an update that has any of these.
  - type: AWS::RDS::DBInstance
    paths: [DBSnapshotIdentifier, RestoreTime, SourceDBInstanceAutomatedBackupsArn, SourceDBInstanceIdentifier, SourceDbiResourceId, UseLatestRestorableTime]
    one-time: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance ImmutabilityHelper.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [MasterUserAuthenticationType]
    unless-changed: [ManageMasterUserPassword, MasterUserPassword]
    assumed: true
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8749
    evidence: seen
  - type: AWS::Redshift::Cluster
    paths: [MasterUserPassword]
    unless-changed: [ManageMasterPassword]
    assumed: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift@06507148 aws-redshift-cluster UpdateHandler.java, Translator.java
    evidence: handler
  - type: AWS::Redshift::Cluster
    paths: [ManageMasterPassword]
    unless-changed: [MasterPasswordSecretKmsKeyId]
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift@06507148 aws-redshift-cluster UpdateHandler.java, Translator.java
    evidence: handler
  - type: AWS::RedshiftServerless::ExpressConfiguration
    paths: [LoggingConfiguration]
    beside: [ConfigParameters]
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::RedshiftServerless::Namespace
    paths: [AdminUserPassword]
    unless-changed: [AdminUsername, ManageAdminPassword]
    assumed: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless@3835983a aws-redshiftserverless-namespace UpdateHandler.java
    evidence: handler
  - type: AWS::RedshiftServerless::Namespace
    paths: [ManageAdminPassword]
    unless-changed: [AdminPasswordSecretKmsKeyId]
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless@3835983a aws-redshiftserverless-namespace UpdateHandler.java
    evidence: handler
  # Every update that has one of these restores the namespace, which overwrites its data.
  - type: AWS::RedshiftServerless::Workgroup
    paths: [RecoveryPointId, SnapshotArn, SnapshotName]
    one-time: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless@3835983a aws-redshiftserverless-workgroup UpdateHandler.java
    evidence: handler
  - type: AWS::Route53Resolver::FirewallDomainList
    paths: [Domains]
    tags-only: true
    effect: replaces the list of domains
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::S3::Bucket
    paths: [LifecycleConfiguration, ReplicationConfiguration]
    tags-only: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # The handler rejects a table's unchanged encryption.
  - type: AWS::S3::Bucket
    paths: [MetadataConfiguration]
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # The same during an edit of the configuration, unless that may create the table.
  - type: AWS::S3::Bucket
    paths: [MetadataConfiguration/JournalTableConfiguration/EncryptionConfiguration]
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: [MetadataConfiguration/InventoryTableConfiguration/EncryptionConfiguration]
    unless-changed: [MetadataConfiguration/InventoryTableConfiguration]
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: [MetadataConfiguration/AnnotationTableConfiguration/EncryptionConfiguration]
    unless-changed: [MetadataConfiguration/AnnotationTableConfiguration]
    rejected: true
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: inferred
  - type: AWS::SES::EmailIdentity
    paths: [DkimSigningAttributes]
    tags-only: true
    effect: starts the setup of signing again
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # A new version of the document needs its attachments.
  - type: AWS::SSM::Document
    paths: [Attachments]
    unless-changed: [Content, DocumentFormat, TargetType, VersionName]
    source: aws-cloudformation/aws-cloudformation-resource-providers-ssm@5e900fdd aws-ssm-document UpdateHandler.java
    evidence: handler
  # The source measured only components with `Specifications`.
  - type: AWS::SageMaker::InferenceComponent
    paths: [RuntimeConfig]
    tags-only: true
    beside: [Specifications]
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  - type: AWS::SageMaker::InferenceComponent
    paths: [Specifications]
    tags-only: true
    beside: [RuntimeConfig]
    source: https://github.com/go-to-k/cdkd/issues/8485
    evidence: seen
  # The handler would generate a new password.
  - type: AWS::SecretsManager::Secret
    paths: [GenerateSecretString]
    one-time: true
    source: https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/2210
    evidence: inferred
  # A resent value undoes a rotation. Without it, the handler gets the two models of a template that sets no value, and
  # UpdateSecret adds no version; go-to-k/cdkd#2476 relies on the latter.
  - type: AWS::SecretsManager::Secret
    paths: [SecretString]
    source: Secrets Manager API reference, UpdateSecret; the description in the resource schema
    evidence: inferred
  - type: AWS::StepFunctions::StateMachine
    paths: [Definition, DefinitionS3Location]
    if-ignored: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions@3df87f89 statemachine DefinitionProcessor.java
    evidence: handler
  # A resent preference requests a deployment.
  - type: AWS::StepFunctions::StateMachineAlias
    paths: [DeploymentPreference]
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::Synthetics::Canary
    paths: [Code]
    tags-only: true
    beside: [RunConfig, StartCanaryAfterCreation]
    effect: deploys the code
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen

# Write-only values that every update sends, although they are conditionally create-only.
resent:
  # It selects the endpoint, and the handler does not compare it.
  - type: AWS::SNS::Subscription
    paths: [Region]
    source: aws-cloudformation/aws-cloudformation-resource-providers-sns@73bd30ef aws-sns-subscription BaseHandlerStd.java
    evidence: handler

# Readable inputs that start an action. Unlike other values that no read has confirmed, they are not sent again.
actions:
  - type: AWS::Connect::AgentStatus
    paths: [ResetOrderNumber]
    source: Amazon Connect API reference, UpdateAgentStatus
    evidence: inferred
  - type: AWS::Connect::TaskTemplate
    paths: [ClientToken]
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::Evidently::Experiment
    paths: [RemoveSegment]
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::Redshift::Cluster
    paths: [DeferMaintenanceEndTime, DeferMaintenanceStartTime, ResourceAction, RevisionTarget, RotateEncryptionKey]
    source: the descriptions in the resource schema
    evidence: inferred

# Words in the SDK names of values that protect a resource or its data, in any type. A second attempt keeps such a value,
# with all that is below it, unless the update turns its feature off.
protective:
  [BlockPublic, ClusterVersion, Encrypt, EngineVersion, Kms, ObjectLock, Ownership, Protect, PublicAccess, PubliclyAccessible, Sse]

# Values with such a name, or below one, whose presence only states that the protection is off. A second attempt may drop
# them like any other value. No boolean belongs here: `PubliclyAccessible: false` is a protection.
not-protective:
  # The only value is `NoEncryption`, and AWS refuses it beside `KMSEncryptionConfig`. In the other destinations it is
  # write-only.
  - type: AWS::KinesisFirehose::DeliveryStream
    paths:
      - ExtendedS3DestinationConfiguration/EncryptionConfiguration/NoEncryptionConfig
      - ExtendedS3DestinationConfiguration/S3BackupConfiguration/EncryptionConfiguration/NoEncryptionConfig
      - HttpEndpointDestinationConfiguration/S3Configuration/EncryptionConfiguration/NoEncryptionConfig
      - RedshiftDestinationConfiguration/S3BackupConfiguration/EncryptionConfiguration/NoEncryptionConfig
      - RedshiftDestinationConfiguration/S3Configuration/EncryptionConfiguration/NoEncryptionConfig
    source: the enum in the resource schema
    evidence: inferred

# Inputs whose removal needs more than the general warning. They are write-only, so that the handler cannot see a removal,
# or are in kept-values.tsv.
#   reset:    the value to send instead of a write-only one, as JSON with CloudFormation names. It makes the warning
#             unnecessary. Use it only if CloudFormation resets the input too.
#   advice:   the next step in the warning.
#   fails:    the value grants access or keeps something running, and only the `advice` ends that. The update stores the
#             removal, and fails once. The choice is model-labelled.
#   when, is: the row applies only if the program gives this top-level input one of these values. Otherwise the
#             removed value has no effect anyway.
#   entries:  the handler adds and changes entries but removes none, so the loss of an entry counts too.
#   identity: one or two members of the items. An entry is then each combination of the strings in them.
removed:
  - type: AWS::ACMPCA::CertificateAuthority
    paths: [RevocationConfiguration]
    reset: '{"CrlConfiguration": {"Enabled": false}, "OcspConfiguration": {"Enabled": false}}'
    source: aws-cloudformation/aws-cloudformation-resource-providers-acmpca@c1fa1fca aws-acmpca-certificateauthority AcmPcaClient.java
    evidence: handler
  - type: AWS::AIOps::InvestigationGroup
    paths: [InvestigationGroupPolicy]
    fails: true
    advice: delete the policy with `aws aiops delete-investigation-group-policy`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::Amplify::App
    paths: [AutoBranchCreationConfig]
    reset: '{"EnableAutoBranchCreation": false}'
    source: aws-cloudformation/aws-cloudformation-resource-providers-amplify@db95308f aws-amplify-app Translator.java
    evidence: handler
  - type: AWS::Amplify::App
    paths: [BasicAuthConfig]
    reset: '{"EnableBasicAuth": false}'
    source: aws-cloudformation/aws-cloudformation-resource-providers-amplify@db95308f aws-amplify-app Translator.java
    evidence: handler
  # The schema requires the credentials even then.
  - type: AWS::Amplify::Branch
    paths: [BasicAuthConfig]
    advice: to turn off authentication, keep it with `enableBasicAuth` set to false
    source: aws-cloudformation/aws-cloudformation-resource-providers-amplify@db95308f aws-amplify-branch Translator.java
    evidence: handler
  - type: AWS::ApiGateway::RestApi
    paths: [Policy]
    fails: true
    advice: clear the policy with `aws apigateway update-rest-api`, and deploy each stage again
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::AppSync::ChannelNamespace
    paths: [CodeS3Location]
    fails: true
    advice: remove the handlers with `aws appsync update-channel-namespace`
    source: https://github.com/go-to-k/cdkd/issues/8310
    evidence: seen
  - type: AWS::ApplicationInsights::Application
    paths: [ComponentMonitoringSettings]
    entries: true
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::Cassandra::Table
    paths: [ReplicaSpecifications]
    entries: true
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  # A removed parameter override does take effect.
  - type: AWS::CloudFormation::StackSet
    paths: [StackInstancesGroup]
    entries: true
    identity: [Regions, DeploymentTargets]
    fails: true
    advice: delete the stack instances with `aws cloudformation delete-stack-instances`
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-entry-removals.ts
    evidence: seen
  - type: AWS::Connect::SecurityProfile
    paths: [Permissions]
    fails: true
    advice: revoke the permissions with `aws connect update-security-profile`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::EC2::LaunchTemplate
    paths: [TagSpecifications]
    entries: true
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::ECS::Service
    paths: [ServiceConnectConfiguration]
    reset: '{"Enabled": false}'
    source: https://github.com/go-to-k/cdk-real-drift/pull/410
    evidence: inferred
  - type: AWS::EKS::Addon
    paths: [PodIdentityAssociations]
    fails: true
    advice: delete the associations with `aws eks update-addon --pod-identity-associations '[]'`
    source: https://github.com/go-to-k/cdkd/issues/8310
    evidence: seen
  - type: AWS::ElasticBeanstalk::Environment
    paths: [OptionSettings]
    entries: true
    advice: reset the options with `aws elasticbeanstalk update-environment --options-to-remove`
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::Elasticsearch::Domain
    paths: [AccessPolicies]
    fails: true
    advice: clear the policy with `aws es update-elasticsearch-domain-config --access-policies ''`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::Events::EventBus
    paths: [Policy]
    fails: true
    advice: delete each of its statements with `aws events remove-permission --event-bus-name NAME --statement-id SID`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::GameLift::GameServerGroup
    paths: [VpcSubnets]
    entries: true
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::KMS::Key
    paths: [RotationPeriodInDays]
    when: EnableKeyRotation
    is: ["true"]
    reset: '365'
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms@f2d71685 key BaseHandlerStd.java
    evidence: handler
  - type: AWS::Lambda::Function
    paths: [SnapStart]
    reset: '{"ApplyOn": "None"}'
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::Lex::Bot
    paths: [TestBotAliasTags]
    entries: true
    advice: remove the tags with `aws lexv2-models untag-resource`
    source: https://github.com/go-to-k/cdkd/issues/9774
    evidence: seen
  - type: AWS::Lightsail::Database
    paths: [RelationalDatabaseParameters]
    entries: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-lightsail@1f83e5a8 aws-lightsail-database Database.java, Translator.java
    evidence: handler
  - type: AWS::Logs::DeliveryDestination
    paths: [DeliveryDestinationPolicy]
    fails: true
    advice: delete the policy with `aws logs delete-delivery-destination-policy`
    source: https://github.com/go-to-k/cdkd/issues/8310
    evidence: seen
  - type: AWS::Logs::Destination
    paths: [DestinationPolicy]
    fails: true
    advice: write a policy that allows nothing with `aws logs put-destination-policy`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::MemoryDB::ParameterGroup
    paths: [Parameters]
    entries: true
    advice: reset the parameters with `aws memorydb reset-parameter-group`
    source: aws-cloudformation/aws-cloudformation-resource-providers-memorydb@7fd50380 aws-memorydb-parametergroup UpdateHandler.java
    evidence: handler
  - type: AWS::NetworkFirewall::Firewall
    paths: [NatGatewayCreateMappings]
    entries: true
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::OSIS::Pipeline
    paths: [VpcOptions]
    entries: true
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::OpenSearchService::Domain
    paths: [AccessPolicies]
    fails: true
    advice: clear the policy with `aws opensearch update-domain-config --access-policies ''`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::PaymentCryptography::Key
    paths: [ReplicationRegions]
    fails: true
    advice: delete the replicas with `aws payment-cryptography remove-key-replication-regions`
    source: https://github.com/go-to-k/cdkd/issues/9761
    evidence: seen
  - type: AWS::RAM::ResourceShare
    paths: [ResourceArns]
    entries: true
    fails: true
    advice: end the sharing with `aws ram disassociate-resource-share --resource-share-arn ID --resource-arns ARNS`
    source: https://github.com/go-to-k/cdkd/issues/9761
    evidence: seen
  # The source treats these two like the resources, without a stated measurement.
  - type: AWS::RAM::ResourceShare
    paths: [Principals]
    entries: true
    fails: true
    advice: end the sharing with `aws ram disassociate-resource-share --resource-share-arn ID --principals PRINCIPALS`
    source: https://github.com/go-to-k/cdkd/issues/9761
    evidence: inferred
  - type: AWS::RAM::ResourceShare
    paths: [Sources]
    entries: true
    fails: true
    advice: end the sharing with `aws ram disassociate-resource-share --resource-share-arn ID --sources SOURCES`
    source: https://github.com/go-to-k/cdkd/issues/9761
    evidence: inferred
  - type: AWS::RAM::ResourceShare
    paths: [PermissionArns, PermissionTemplateParameters]
    entries: true
    advice: change the permissions with `aws ram disassociate-resource-share-permission`
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::RDS::DBInstance
    paths: [SourceDBInstanceIdentifier]
    fails: true
    advice: a read replica is not promoted and keeps replicating; promote it in RDS with `aws rds promote-read-replica`
    source: https://github.com/go-to-k/cdkd/issues/8310
    evidence: seen
  - type: AWS::Redshift::Cluster
    paths: [NamespaceResourcePolicy]
    fails: true
    advice: delete the policy with `aws redshift delete-resource-policy`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::RedshiftServerless::Namespace
    paths: [NamespaceResourcePolicy]
    fails: true
    advice: delete the policy with `aws redshift delete-resource-policy`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::RedshiftServerless::Workgroup
    paths: [ConfigParameters]
    entries: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless@3835983a aws-redshiftserverless-workgroup UpdateHandler.java
    evidence: handler
  - type: AWS::S3::Bucket
    paths: [AccessControl]
    reset: '"Private"'
    source: https://github.com/go-to-k/cdkd/issues/9323
    evidence: seen
  # PutParameter keeps what it does not get.
  - type: AWS::SSM::Parameter
    paths: [AllowedPattern, Description]
    reset: '""'
    source: aws-cloudformation/aws-cloudformation-resource-providers-ssm@5e900fdd aws-ssm-parameter Translator.java
    evidence: handler
  # An expiration policy that stays deletes the parameter.
  - type: AWS::SSM::Parameter
    paths: [Policies]
    reset: '"[{}]"'
    source: Systems Manager User Guide, Assigning parameter policies
    evidence: inferred
  - type: AWS::Synthetics::Canary
    paths: [RunConfig/EnvironmentVariables]
    reset: '{}'
    source: aws-cloudformation/aws-cloudformation-resource-providers-synthetics@6e61289f aws-synthetics-canary UpdateHandler.java
    evidence: handler
  - type: AWS::Synthetics::Canary
    paths: [StartCanaryAfterCreation]
    reset: 'false'
    source: aws-cloudformation/aws-cloudformation-resource-providers-synthetics@6e61289f aws-synthetics-canary UpdateHandler.java
    evidence: handler
  # A removed screenshot does take effect.
  - type: AWS::Synthetics::Canary
    paths: [VisualReferences]
    entries: true
    identity: [BaseCanaryRunId]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cloud-control/list-shrink-verdicts.ts
    evidence: seen
  - type: AWS::Transfer::User
    paths: [SshPublicKeys]
    fails: true
    advice: delete the keys with `aws transfer delete-ssh-public-key`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::WorkSpaces::WorkspaceIpGroup
    paths: [UserRules]
    fails: true
    advice: revoke the rules with `aws workspaces revoke-ip-rules`
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen

# Values of kept-values.tsv that grant access. Their removal stops the plan. The choice is model-labelled: a value that
# lets in the public or another account counts, and any other only if it is not AWS's default.
#   is:      the values that grant it.
#   instead: the value that does not, as the program writes it.
granting:
  - { type: "AWS::ApiGateway::ApiKey", paths: [Enabled], is: ["true"], instead: "false" }
  - { type: "AWS::AppStream::AppBlockBuilder", paths: [EnableDefaultInternetAccess], is: ["true"], instead: "false" }
  - { type: "AWS::AppStream::Fleet", paths: [EnableDefaultInternetAccess], is: ["true"], instead: "false" }
  - { type: "AWS::Cognito::IdentityPool", paths: [AllowClassicFlow], is: ["true"], instead: "false" }
  - { type: "AWS::DMS::InstanceProfile", paths: [PubliclyAccessible], is: ["true"], instead: "false" }
  - { type: "AWS::DRS::ReplicationConfigurationTemplate", paths: [CreatePublicIP], is: ["true"], instead: "false" }
  - { type: "AWS::EC2::Subnet", paths: [MapPublicIpOnLaunch], is: ["true"], instead: "false" }
  - { type: "AWS::EC2::TransitGateway", paths: [AutoAcceptSharedAttachments], is: [enable], instead: disable }
  - { type: "AWS::EC2::VPCEndpointService", paths: [AcceptanceRequired], is: ["false"], instead: "true" }
  - { type: "AWS::ECS::Service", paths: [EnableExecuteCommand], is: ["true"], instead: "false" }
  - { type: "AWS::ElastiCache::User", paths: [NoPasswordRequired], is: ["true"], instead: "false" }
  - { type: "AWS::ElasticLoadBalancingV2::LoadBalancer", paths: [EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic], is: ["off"], instead: "on" }
  - { type: "AWS::Grafana::Workspace", paths: [PluginAdminEnabled], is: ["true"], instead: "false" }
  - { type: "AWS::IVS::Channel", paths: [InsecureIngest], is: ["true"], instead: "false" }
  - { type: "AWS::IoT::CACertificate", paths: [AutoRegistrationStatus], is: [ENABLE], instead: DISABLE }
  - { type: "AWS::IoT::ProvisioningTemplate", paths: [Enabled], is: ["true"], instead: "false" }
  - { type: "AWS::Lightsail::Database", paths: [PubliclyAccessible], is: ["true"], instead: "false" }
  - { type: "AWS::MWAA::Environment", paths: [WebserverAccessMode], is: [PUBLIC_AND_PRIVATE, PUBLIC_ONLY], instead: PRIVATE_ONLY }
  - { type: "AWS::Neptune::DBInstance", paths: [PubliclyAccessible], is: ["true"], instead: "false" }
  - { type: "AWS::NeptuneGraph::Graph", paths: [PublicConnectivity], is: ["true"], instead: "false" }
  - { type: "AWS::RAM::ResourceShare", paths: [AllowExternalPrincipals], is: ["true"], instead: "false" }
  - { type: "AWS::RDS::DBInstance", paths: [PubliclyAccessible], is: ["true"], instead: "false" }
  - { type: "AWS::Redshift::Cluster", paths: [PubliclyAccessible], is: ["true"], instead: "false" }
  - { type: "AWS::RedshiftServerless::Workgroup", paths: [PubliclyAccessible], is: ["true"], instead: "false" }
  - { type: "AWS::RolesAnywhere::Profile", paths: [Enabled], is: ["true"], instead: "false" }
  - { type: "AWS::RolesAnywhere::TrustAnchor", paths: [Enabled], is: ["true"], instead: "false" }
  - { type: "AWS::Route53GlobalResolver::DnsView", paths: [FirewallRulesFailOpen], is: [ENABLED], instead: DISABLED }

# Removed inputs whose place another input takes, or whose feature it turns off. The removal then causes no stop and no
# warning. The rows are inferred from the descriptions in the resource schemas.
#   when: the other inputs, of which the same edit must add one.
#   is:   instead, the edit must change one of them to one of these values.
superseded:
  - type: AWS::ApiGateway::Authorizer
    paths: [AuthorizerCredentials, AuthorizerUri]
    when: [Type]
    is: [COGNITO_USER_POOLS]
  - type: AWS::ApiGateway::RestApi
    paths: [Policy]
    when: [Body, BodyS3Location]
  - type: AWS::ApiGatewayV2::Authorizer
    paths: [AuthorizerCredentialsArn, AuthorizerPayloadFormatVersion, AuthorizerUri, EnableSimpleResponses]
    when: [AuthorizerType]
    is: [JWT]
  - type: AWS::ApiGatewayV2::Authorizer
    paths: [JwtConfiguration]
    when: [AuthorizerType]
    is: [REQUEST]
  - type: AWS::ApiGatewayV2::Integration
    paths: [ConnectionId]
    when: [ConnectionType]
    is: [INTERNET]
  - type: AWS::ApiGatewayV2::Route
    paths: [AuthorizerId]
    when: [AuthorizationType]
    is: [AWS_IAM, NONE]
  - type: AWS::ApiGatewayV2::Stage
    paths: [DeploymentId]
    when: [AutoDeploy]
    is: ["true"]
  - type: AWS::AppStream::Fleet
    paths: [ImageArn, ImageName]
    when: [ImageArn, ImageName]
  - type: AWS::AppSync::ChannelNamespace
    paths: [CodeS3Location]
    when: [CodeHandlers]
  - type: AWS::ApplicationAutoScaling::ScalingPolicy
    paths: [StepScalingPolicyConfiguration, TargetTrackingScalingPolicyConfiguration]
    when: [PolicyType]
    is: [PredictiveScaling, StepScaling, TargetTrackingScaling]
  - type: AWS::ApplicationSignals::ServiceLevelObjective
    paths: [RequestBasedSli, Sli]
    when: [RequestBasedSli, Sli]
  - type: AWS::AutoScaling::AutoScalingGroup
    paths: [AvailabilityZoneIds, AvailabilityZones]
    when: [AvailabilityZoneIds, AvailabilityZones, VPCZoneIdentifier]
  - type: AWS::AutoScaling::AutoScalingGroup
    paths: [LaunchTemplate, MixedInstancesPolicy]
    when: [InstanceId, LaunchConfigurationName, LaunchTemplate, MixedInstancesPolicy]
  - type: AWS::B2BI::Transformer
    paths: [EdiType, FileFormat, MappingTemplate, SampleDocument]
    when: [InputConversion, Mapping, OutputConversion, SampleDocuments]
  - type: AWS::CE::AnomalySubscription
    paths: [Threshold, ThresholdExpression]
    when: [Threshold, ThresholdExpression]
  - type: AWS::CloudFormation::HookTypeConfig
    paths: [TypeArn, TypeName]
    when: [TypeArn, TypeName]
  - type: AWS::DRS::ReplicationConfigurationTemplate
    paths: [EbsEncryptionKeyArn]
    when: [EbsEncryption]
    is: [DEFAULT, NONE]
  - type: AWS::DataSync::LocationAzureBlob
    paths: [CustomSecretConfig]
    when: [AzureBlobSasConfiguration, CmkSecretConfig]
  - type: AWS::DataSync::LocationFSxWindows
    paths: [CustomSecretConfig]
    when: [CmkSecretConfig, Password]
  - type: AWS::DataSync::LocationHDFS
    paths: [CustomSecretConfig, KerberosPrincipal, SimpleUser]
    when: [AuthenticationType]
    is: [KERBEROS, SIMPLE]
  - type: AWS::DataSync::LocationObjectStorage
    paths: [CustomSecretConfig]
    when: [CmkSecretConfig, SecretKey]
  - type: AWS::DataSync::LocationSMB
    paths: [CustomSecretConfig]
    when: [CmkSecretConfig, Password]
  - type: AWS::DataSync::LocationSMB
    paths: [DnsIpAddresses, Domain, KerberosPrincipal, User]
    when: [AuthenticationType]
    is: [KERBEROS, NTLM]
  - type: AWS::DocDB::DBCluster
    paths: [MasterUserSecretKmsKeyId]
    when: [MasterUserPassword]
  - type: AWS::EC2::NatGateway
    paths: [SecondaryPrivateIpAddresses]
    when: [SecondaryPrivateIpAddressCount]
  - type: AWS::EC2::NetworkInterface
    paths: [Ipv6AddressCount]
    when: [Ipv6Addresses]
  - type: AWS::EC2::NetworkInterface
    paths: [SecondaryPrivateIpAddressCount]
    when: [PrivateIpAddresses]
  - type: AWS::EC2::VPNConnection
    paths: [TransitGatewayId, VpnGatewayId]
    when: [TransitGatewayId, VpnGatewayId]
  - type: AWS::EC2::Volume
    paths: [Iops, Throughput]
    when: [VolumeType]
    is: [gp2, sc1, st1, standard]
  - type: AWS::EC2::Volume
    paths: [Throughput]
    when: [VolumeType]
    is: [io1, io2]
  - type: AWS::ECS::Service
    paths: [CapacityProviderStrategy, LaunchType]
    when: [CapacityProviderStrategy, LaunchType]
  - type: AWS::ElastiCache::ReplicationGroup
    paths: [AuthToken]
    when: [UserGroupIds]
  - type: AWS::ElastiCache::User
    paths: [AuthenticationMode, NoPasswordRequired, Passwords]
    when: [AuthenticationMode, NoPasswordRequired, Passwords]
  - type: AWS::ElasticBeanstalk::Environment
    paths: [PlatformArn]
    when: [SolutionStackName, TemplateName]
  - type: AWS::ElasticLoadBalancingV2::Listener
    paths: [AlpnPolicy, Certificates, MutualAuthentication, SslPolicy]
    when: [Protocol]
    is: [HTTP, TCP, TCP_UDP, UDP]
  - type: AWS::ElasticLoadBalancingV2::LoadBalancer
    paths: [SubnetMappings, Subnets]
    when: [SubnetMappings, Subnets]
  - type: AWS::ElasticLoadBalancingV2::TargetGroup
    paths: [HealthCheckPath, Matcher]
    when: [HealthCheckProtocol]
    is: [TCP]
  - type: AWS::GameLift::MatchmakingConfiguration
    paths: [GameSessionQueueArns]
    when: [FlexMatchMode]
    is: [STANDALONE]
  - type: AWS::Glue::MLTransform
    paths: [MaxCapacity, NumberOfWorkers, WorkerType]
    when: [MaxCapacity, NumberOfWorkers, WorkerType]
  - type: AWS::GuardDuty::Detector
    paths: [DataSources, Features]
    when: [DataSources, Features]
  - type: AWS::Location::APIKey
    paths: [ExpireTime, NoExpiry]
    when: [ExpireTime, NoExpiry]
  - type: AWS::MGN::ReplicationConfigurationTemplate
    paths: [EbsEncryptionKeyArn]
    when: [EbsEncryption]
    is: [DEFAULT]
  - type: AWS::MemoryDB::Cluster
    paths: [SnsTopicArn]
    when: [SnsTopicStatus]
    is: [inactive]
  - type: AWS::RDS::DBCluster
    paths: [MonitoringRoleArn]
    when: [MonitoringInterval]
    is: ["0"]
  - type: AWS::RDS::DBCluster
    paths: [PerformanceInsightsKmsKeyId, PerformanceInsightsRetentionPeriod]
    when: [PerformanceInsightsEnabled]
    is: ["false"]
  - type: AWS::RDS::DBInstance
    paths: [Iops, StorageThroughput]
    when: [StorageType]
    is: [gp2, standard]
  - type: AWS::RDS::DBInstance
    paths: [MonitoringRoleArn]
    when: [MonitoringInterval]
    is: ["0"]
  - type: AWS::RDS::DBInstance
    paths: [PerformanceInsightsKMSKeyId, PerformanceInsightsRetentionPeriod]
    when: [EnablePerformanceInsights]
    is: ["false"]
  - type: AWS::RDS::DBInstance
    paths: [ProcessorFeatures]
    when: [UseDefaultProcessorFeatures]
    is: ["true"]
  - type: AWS::RUM::AppMonitor
    paths: [Domain, DomainList]
    when: [Domain, DomainList]
  - type: AWS::Redshift::Cluster
    paths: [ElasticIp]
    when: [PubliclyAccessible]
    is: ["false"]
  - type: AWS::Redshift::Cluster
    paths: [NumberOfNodes]
    when: [ClusterType]
    is: [single-node]
  - type: AWS::Route53GlobalResolver::FirewallRule
    paths: [BlockOverrideDnsType, BlockOverrideDomain, BlockOverrideTtl, BlockResponse]
    when: [Action]
    is: [ALERT, ALLOW]
  - type: AWS::SQS::Queue
    paths: [SqsManagedSseEnabled]
    when: [KmsMasterKeyId]
  - type: AWS::SSM::Association
    paths: [Targets]
    when: [InstanceId]
  - type: AWS::SecretsManager::RotationSchedule
    paths: [RotationLambdaARN]
    when: [ExternalSecretRotationRoleArn, HostedRotationLambda]
  - type: AWS::ServiceCatalog::CloudFormationProvisionedProduct
    paths: [ProductId, ProductName]
    when: [ProductId, ProductName]
  - type: AWS::ServiceCatalog::CloudFormationProvisionedProduct
    paths: [ProvisioningArtifactId, ProvisioningArtifactName]
    when: [ProvisioningArtifactId, ProvisioningArtifactName]
  - type: AWS::StepFunctions::StateMachine
    paths: [DefinitionString]
    when: [Definition, DefinitionS3Location]
  - type: AWS::Transfer::Agreement
    paths: [BaseDirectory, CustomDirectories]
    when: [BaseDirectory, CustomDirectories]
  - type: AWS::Transfer::Connector
    paths: [EgressConfig, Url]
    when: [EgressConfig, Url]
  - type: AWS::Transfer::User
    paths: [HomeDirectory, HomeDirectoryMappings]
    when: [HomeDirectory, HomeDirectoryMappings]

# Names of write-only inputs, in any type, that only control how a request runs or name the origin of the initial data.
# Nothing of them stays in effect, so their removal causes no warning. `*` stands for the rest of a name.
# They are inferred from the descriptions in the resource schemas. The `delete-only` inputs of writes.yaml count too.
request-options:
  [
    "*Substitutions", "*ToAdd", "*ToRemove", AcceptLanguage, AcceptedWarnings, AddSubnetIds, AllowMajorVersionUpgrade,
    ApplyImmediately, AttributesToDelete, AutoBuildBotLocales, AutoPrepare, AutoPublish, Bypass*,
    CertificateRotationRestart, ChangeToken, Classic, ClientToken, CloneFrom, CommitMessage,
    DBInstanceParameterGroupName, DBSnapshotIdentifier, DeploymentPreference, DisableEmailNotification,
    DisableSchemaValidation, DisableTemplateValidation, DryRunAndUpdate, FailOnWarnings, FinalSnapshot*, Force*,
    IngestionWaitPolicy, MaxDrainDurationSeconds, OperationPreferences, RecoveryPointId, Remove*, Replace*,
    ResolveConflicts, RestartExecutionOnUpdate, Restore*, Retain*, Rotate*, Skip*, Snapshot*,
    SourceDBInstanceAutomatedBackupsArn, SourceDbiResourceId, StartOnCreation, UpdateMethod, UpdateStrategy,
    UpdateToLatestImageVersion, UseLatestRestorableTime, Validate*, ValidationMode, ValidationStrategy,
    VersionDescription, WaitForSuccessTimeoutSeconds, WorkerReplacementStrategy,
  ]

# Inputs that give the format of another one, `of`. A read returns that one as JSON and the format as `JSON`, whatever
# was written. The format is never drift, and is sent only with the value that it describes.
#   unless-changed: other paths whose change makes the handler write that value again.
formats:
  # go-to-k/cdk-real-drift#713 reports the read on AWS.
  - type: AWS::SSM::Document
    paths: [DocumentFormat]
    of: Content
    unless-changed: [Attachments, TargetType, VersionName]
    source: aws-cloudformation/aws-cloudformation-resource-providers-ssm@5e900fdd aws-ssm-document DocumentModelTranslator.java, UpdateHandler.java
    evidence: handler

# Inputs whose change the handler rejects, although the schema allows it. The preview warns, and advises no replacement.
# A row does not apply to a readable string that differs from AWS's only by a final newline.
#   when, is:       as in `accepted`, with the whole path of a nested input.
#   only:           `existing`, as in `conditional`.
#   unless-changed: the row does not apply to an update that also changes one of these paths.
#   advice:         the next step, if the service cannot make the change either, or if no error may offer a replacement.
unchangeable:
  - type: AWS::ApiGatewayV2::Api
    paths: [Body, BodyS3Location]
    source: https://github.com/go-to-k/cdkd/issues/5260
    evidence: seen
  # A replacement would give the API another URL.
  - type: AWS::AppSync::GraphQLApi
    paths: [ApiType, Visibility]
    advice: revert the change, or declare a second API and move the clients to it
    source: AppSync API reference, CreateGraphqlApi and UpdateGraphqlApi
    evidence: inferred
  # The source shows the refusal of a new name or type.
  - type: AWS::Cassandra::Table
    paths: [RegularColumns]
    only: [existing]
    advice: keep the existing columns as they are, and add one with another name if you need it
    source: https://github.com/go-to-k/cdkd/issues/7083
    evidence: seen
  # A replacement would fail too, because CloudFront does not delete a key that a group uses.
  - type: AWS::CloudFront::PublicKey
    paths: [PublicKeyConfig/CallerReference, PublicKeyConfig/EncodedKey, PublicKeyConfig/Name]
    advice: revert the change, declare a second public key, and move the key group to it
    source: https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/924
    evidence: seen
  - type: AWS::CloudTrail::EventDataStore
    paths: [KmsKeyId]
    only: [existing]
    advice: revert the change, or declare a second event data store
    source: CloudTrail API reference, CreateEventDataStore
    evidence: inferred
  - type: AWS::Cognito::UserPool
    paths: [Schema]
    only: [existing]
    advice: keep the existing attributes as they are, and add one with another name if you need it
    source: https://github.com/awslabs/fhir-works-on-aws-deployment/pull/135
    evidence: seen
  - type: AWS::Cognito::UserPool
    paths: [UsernameConfiguration]
    advice: revert the change, or move the users to a new user pool
    source: https://github.com/aws-samples/sample-voice-of-customer-datalake/issues/184
    evidence: seen
  # The operation `UpdateUserPool` has neither parameter.
  - type: AWS::Cognito::UserPool
    paths: [AliasAttributes, UsernameAttributes]
    advice: revert the change, or move the users to a new user pool
    source: the service model of cognito-idp in botocore
    evidence: inferred
  - type: AWS::Connect::User
    paths: [Password]
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-user UpdateHandler.java
    evidence: handler
  # Cloud Control reports `ProviderConfigurationInput` as missing, even from an update that sends it.
  - type: AWS::CredentialBroker::CredentialProvider
    paths: [Name, ProviderConfigurationInput]
    advice: revert the change, or declare a second credential provider
    source: https://github.com/go-to-k/cdkd/issues/8934
    evidence: seen
  - type: AWS::DynamoDB::GlobalTable
    paths: [TimeToLiveSpecification/AttributeName]
    when: TimeToLiveSpecification/Enabled
    is: ["true"]
    unless-changed: [TimeToLiveSpecification/Enabled]
    advice: deploy with time to live disabled first, then enable it with the new name
    source: the same operation as for AWS::DynamoDB::Table
    evidence: inferred
  - type: AWS::DynamoDB::Table
    paths: [KeySchema]
    advice: revert the change, or declare a second resource with another name, and copy the data
    source: DynamoDB API reference, UpdateTable
    evidence: inferred
  - type: AWS::DynamoDB::Table
    paths: [TimeToLiveSpecification/AttributeName]
    when: TimeToLiveSpecification/Enabled
    is: ["true"]
    unless-changed: [TimeToLiveSpecification/Enabled]
    advice: deploy with time to live disabled first, then enable it with the new name
    source: the description in the resource schema; go-to-k/cdkd, test dynamodb-ttl-attr-change
    evidence: inferred
  - type: AWS::ElastiCache::CacheCluster
    paths: [TransitEncryptionEnabled]
    advice: revert the change, or declare a second cluster
    source: the description in the resource schema
    evidence: inferred
  # A replacement would lose the cache's data.
  - type: AWS::ElastiCache::ReplicationGroup
    paths: [NodeGroupConfiguration, NumNodeGroups]
    advice: reshard the group in ElastiCache itself, and list the input in `ignoreChanges`
    source: https://github.com/go-to-k/cdkd/issues/7100
    evidence: seen
  - type: AWS::Logs::LogGroup
    paths: [LogGroupClass]
    advice: revert the change, or declare a new log group of the other class
    source: go-to-k/cdkd, test loggroup-class-guard
    evidence: inferred
  - type: AWS::MemoryDB::Cluster
    paths: [AutoMinorVersionUpgrade]
    advice: revert the change, or declare a second cluster
    source: the description in the resource schema
    evidence: inferred
  - type: AWS::Organizations::Account
    paths: [AccountName, Email, RoleName]
    source: aws-cloudformation/aws-cloudformation-resource-providers-organizations@e9c0335e aws-organizations-account UpdateHandler.java
    evidence: handler
  - type: AWS::PaymentCryptography::Key
    paths: [DeriveKeyUsage, KeyAttributes]
    advice: revert the change, or declare a second key
    source: Payment Cryptography API reference, CreateKey
    evidence: inferred
  - type: AWS::RDS::DBCluster
    paths: [EngineLifecycleSupport]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbcluster UpdateHandler.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [EngineLifecycleSupport]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance UpdateHandler.java
    evidence: handler
  - type: AWS::RDS::GlobalCluster
    paths: [EngineLifecycleSupport]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-globalcluster UpdateHandler.java
    evidence: handler

# Inputs whose change needs a replacement, although the schema does not list them. They get the warning of conditionally
# create-only inputs.
#   only: the row applies only to a `first` value, which the resource lacks so far, to a `removal`, or to an edit or
#         removal of an `existing` value or list entry, beside which others can be added.
conditional:
  - type: AWS::AppConfig::ConfigurationProfile
    paths: [Type]
    source: https://github.com/go-to-k/cdkd/issues/7083
    evidence: seen
  - type: AWS::Batch::JobQueue
    paths: [SchedulingPolicyArn]
    only: [first]
    source: Batch API reference, CreateJobQueue
    evidence: inferred
  - type: AWS::BedrockAgentCore::Gateway
    paths: [AuthorizerType]
    source: https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/2578
    evidence: seen
  - type: AWS::BedrockAgentCore::Gateway
    paths: [Name]
    source: AgentCore Control API reference, UpdateGateway
    evidence: inferred
  - type: AWS::BedrockAgentCore::Memory
    paths: [IndexedKeys]
    only: [existing]
    source: AgentCore Control API reference, UpdateMemory
    evidence: inferred
  - type: AWS::BedrockAgentCore::Runtime
    paths: [WorkloadIdentityTemplateArn]
    only: [first]
    source: AgentCore Control API reference, UpdateAgentRuntime
    evidence: inferred
  # A runtime takes a new image or a new archive, but cannot change from one kind to the other.
  - type: AWS::BedrockAgentCore::Runtime
    paths: [AgentRuntimeArtifact/CodeConfiguration, AgentRuntimeArtifact/ContainerConfiguration]
    only: [first, removal]
    source: https://github.com/hashicorp/terraform-provider-aws/pull/45091
    evidence: seen
  - type: AWS::Connect::ContactFlow
    paths: [InstanceArn]
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-contactflow UpdateHandler.java
    evidence: handler
  - type: AWS::Connect::ContactFlowModule
    paths: [InstanceArn]
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-contactflowmodule UpdateHandler.java
    evidence: handler
  - type: AWS::Connect::HoursOfOperation
    paths: [InstanceArn]
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-hoursofoperation UpdateHandler.java
    evidence: handler
  - type: AWS::Connect::QuickConnect
    paths: [InstanceArn]
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-quickconnect UpdateHandler.java
    evidence: handler
  - type: AWS::Connect::User
    paths: [DirectoryUserId, InstanceArn, Username]
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-user UpdateHandler.java
    evidence: handler
  - type: AWS::Connect::UserHierarchyGroup
    paths: [InstanceArn]
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect@41031384 aws-connect-userhierarchygroup UpdateHandler.java
    evidence: handler
  # No operation moves a view to another instance.
  - type: AWS::Connect::View
    paths: [InstanceArn]
    source: Amazon Connect API reference, UpdateViewContent and UpdateViewMetadata
    evidence: inferred
  # It can change only until the clusters are peered.
  - type: AWS::DSQL::Cluster
    paths: [MultiRegionProperties/WitnessRegion]
    source: Aurora DSQL API reference, UpdateCluster
    evidence: inferred
  - type: AWS::GameLift::ContainerFleet
    paths: [FleetRoleArn]
    source: GameLift API reference, CreateContainerFleet
    evidence: inferred
  - type: AWS::IoT::ThingGroup
    paths: [QueryString]
    only: [first, removal]
    source: aws-cloudformation/aws-cloudformation-resource-providers-iot@f32fb1b6 aws-iot-thinggroup UpdateHandler.java
    evidence: handler
  - type: AWS::IoT::ThingType
    paths: [ThingTypeProperties/SearchableAttributes, ThingTypeProperties/ThingTypeDescription]
    source: aws-cloudformation/aws-cloudformation-resource-providers-iot@f32fb1b6 aws-iot-thingtype UpdateHandler.java
    evidence: handler
  - type: AWS::KMS::Key
    paths: [KeySpec, KeyUsage, MultiRegion, Origin]
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms@f2d71685 key BaseHandlerStd.java
    evidence: handler
  - type: AWS::MediaConnect::Bridge
    paths: [Name]
    source: MediaConnect API reference, CreateBridge
    evidence: inferred
  - type: AWS::MediaPackage::OriginEndpoint
    paths: [ChannelId]
    source: MediaPackage API reference, CreateOriginEndpoint
    evidence: inferred
  - type: AWS::MediaPackageV2::OriginEndpoint
    paths: [ContainerType]
    source: MediaPackage V2 API reference, CreateOriginEndpoint
    evidence: inferred
  - type: AWS::NetworkFirewall::Firewall
    paths: [TransitGatewayId]
    source: Network Firewall API reference, CreateFirewall
    evidence: inferred
  # The operation has no such parameter.
  - type: AWS::OSIS::Pipeline
    paths: [VpcOptions]
    source: OpenSearch Ingestion API reference, UpdatePipeline
    evidence: inferred
  - type: AWS::WAFv2::RuleGroup
    paths: [Capacity]
    source: WAF API reference, CreateRuleGroup
    evidence: inferred

# Changes of conditionally create-only inputs that the handler never rejects. They get no warning.
#   only:     as in `conditional`.
#   when, is: the row applies only if the program gives this top-level input one of these values.
accepted:
  # The handler ignores a new name, which the read after the update reports.
  - type: AWS::RDS::DBCluster
    paths: [MasterUsername]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbcluster ImmutabilityHelper.java
    evidence: handler
  - type: AWS::RDS::DBCluster
    paths: [GlobalClusterIdentifier]
    only: [removal]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbcluster ImmutabilityHelper.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [AutoMinorVersionUpgrade, BackupRetentionPeriod, DBParameterGroupName, MultiAZ, PreferredMaintenanceWindow]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance ImmutabilityHelper.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [DBClusterSnapshotIdentifier, SourceDBClusterIdentifier]
    only: [removal]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance ImmutabilityHelper.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [AvailabilityZone]
    only: [removal]
    when: MultiAZ
    is: ["true"]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance ImmutabilityHelper.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [PerformanceInsightsKMSKeyId]
    only: [first]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance ImmutabilityHelper.java
    evidence: handler
  - type: AWS::SSM::Document
    paths: [Attachments, Content, DocumentFormat, Requires, TargetType, VersionName]
    when: UpdateMethod
    is: [NewVersion]
    source: aws-cloudformation/aws-cloudformation-resource-providers-ssm@5e900fdd aws-ssm-document UpdateHandler.java
    evidence: handler
  - type: AWS::Transfer::Server
    paths: [EndpointDetails]
    source: aws-cloudformation/aws-cloudformation-resource-providers-transfer@c86314c6 aws-transfer-server UpdateHandler.java
    evidence: handler

# Values that AWS fills in and that the handler rejects beside another, or prefers to it. An update removes them unless
# the program sets them. A read often returns a write-only input under another name, as `Code` for `CodeS3Location`.
#   when:       the other value, or several, relative to the parent of the paths. Rows whose `when` the program sets apply
#               first.
#   is:         the row applies only if `when` is one of these.
#   on-change:  the row applies only to an update that changes `when`.
#   if-changed: the row applies only to an update that adds, changes or removes one of these paths. It needs no `when`.
#   only:       `removal`: one of those must be removed.
#   except-tags: the row does not apply to an update that sends nothing but tags.
#   even-if-set: the paths also go if the program sets them, unless the update changes them. The handler must keep them.
#   reset:      the JSON value to send instead of removing the paths, because AWS would keep them.
#   entry:      instead of all those conditions: the paths are top-level lists or maps, and only the entries with these values
#               go. A map's entry has a `Key` and a `Value`. Such entries are `not-imported` too.
#   key:        the property by which the program lists such an entry, if it is not `Key`.
#   items:      the entries go only if the program lists entries with all of these keys.
#   value:      the row applies only to exactly this JSON value.
#   not-imported: the inputs of an import omit the paths too, so that the printed program can be updated.
excluded:
  # A read has the headers as a JSON list, which a write rejects.
  - type: AWS::Amplify::App
    paths: [CustomHeaders]
    even-if-set: true
    source: https://github.com/go-to-k/cdkd/issues/8168
    evidence: seen
  # The source shows the refusal. The cure was seen only on the service's own API.
  - type: AWS::ApiGatewayV2::Stage
    paths: [DeploymentId]
    when: AutoDeploy
    is: ["true"]
    source: https://github.com/go-to-k/cdk-real-drift/issues/667
    evidence: inferred
  - type: AWS::AppSync::ChannelNamespace
    paths: [CodeHandlers]
    when: CodeS3Location
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::AppSync::FunctionConfiguration
    paths: [Code]
    when: CodeS3Location
    source: https://github.com/go-to-k/cdkd/issues/8046
    evidence: seen
  - type: AWS::AppSync::FunctionConfiguration
    paths: [RequestMappingTemplate]
    when: RequestMappingTemplateS3Location
    source: https://github.com/go-to-k/cdkd/issues/8046
    evidence: seen
  - type: AWS::AppSync::FunctionConfiguration
    paths: [ResponseMappingTemplate]
    when: ResponseMappingTemplateS3Location
    source: https://github.com/go-to-k/cdkd/issues/8046
    evidence: seen
  - type: AWS::AppSync::Resolver
    paths: [Code]
    when: CodeS3Location
    source: https://github.com/go-to-k/cdkd/issues/8644
    evidence: seen
  - type: AWS::AppSync::Resolver
    paths: [RequestMappingTemplate]
    when: RequestMappingTemplateS3Location
    source: https://github.com/go-to-k/cdkd/issues/8644
    evidence: seen
  - type: AWS::AppSync::Resolver
    paths: [ResponseMappingTemplate]
    when: ResponseMappingTemplateS3Location
    source: https://github.com/go-to-k/cdkd/issues/8644
    evidence: seen
  - type: AWS::Athena::WorkGroup
    paths: [WorkGroupConfiguration]
    when: WorkGroupConfigurationUpdates
    source: aws-cloudformation/aws-cloudformation-resource-providers-athena@cfe14963 workgroup UpdateHandler.java
    evidence: handler
  - type: AWS::AutoScaling::AutoScalingGroup
    paths: [LaunchTemplate/LaunchTemplateName, MixedInstancesPolicy/LaunchTemplate/LaunchTemplateSpecification/LaunchTemplateName]
    when: LaunchTemplateId
    source: https://github.com/pulumi/pulumi-aws-native/issues/1634
    evidence: inferred
  - type: AWS::AutoScaling::AutoScalingGroup
    paths: [LaunchTemplate/LaunchTemplateId, MixedInstancesPolicy/LaunchTemplate/LaunchTemplateSpecification/LaunchTemplateId]
    when: LaunchTemplateName
    source: https://github.com/pulumi/pulumi-aws-native/issues/1634
    evidence: inferred
  - type: AWS::AutoScaling::AutoScalingGroup
    paths: [AvailabilityZoneIds, AvailabilityZones]
    when: VPCZoneIdentifier
    on-change: true
    source: Auto Scaling API reference, UpdateAutoScalingGroup
    evidence: inferred
  # A step policy's default, which a simple policy rejects.
  - type: AWS::AutoScaling::ScalingPolicy
    paths: [MetricAggregationType]
    when: ScalingAdjustment
    source: https://github.com/go-to-k/cdkd/issues/9105
    evidence: seen
  - type: AWS::AutoScaling::ScheduledAction
    paths: [EndTime]
    value: '"null"'
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/7212
    evidence: seen
  # A read has the next run of the old schedule.
  - type: AWS::AutoScaling::ScheduledAction
    paths: [StartTime]
    if-changed: [Recurrence, TimeZone]
    source: https://github.com/go-to-k/cdkd/issues/7212
    evidence: seen
  # Fargate's defaults, which a definition for EC2 rejects.
  - type: AWS::Batch::JobDefinition
    paths: [ContainerProperties/FargatePlatformConfiguration, "EcsProperties/TaskProperties/*/PlatformVersion"]
    if-changed: [PlatformCapabilities]
    source: https://github.com/go-to-k/cdkd/issues/8165
    evidence: seen
  - type: AWS::Bedrock::Flow
    paths: [Definition]
    when: [DefinitionS3Location, DefinitionString]
    source: https://github.com/go-to-k/cdkd/issues/6819
    evidence: seen
  # The default port depends on the protocol.
  - type: AWS::BedrockAgentCore::Runtime
    paths: [HooksConfiguration/Build/Warmup/Action/HttpPost/Port]
    if-changed: [ProtocolConfiguration]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-read-model-rows.ts
    evidence: seen
  # That of a provisioned table can be below the minimum of an on-demand one.
  - type: AWS::Cassandra::Table
    paths: [WarmThroughput]
    if-changed: [BillingMode/Mode]
    source: https://github.com/go-to-k/cdkd/issues/8078
    evidence: seen
  - type: AWS::CloudFormation::Stack
    paths: [TemplateBody]
    when: TemplateURL
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation@7245f76d aws-cloudformation-stack Translator.java
    evidence: handler
  - type: AWS::CloudFormation::Stack
    paths: [StackPolicyBody]
    when: StackPolicyURL
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation@7245f76d aws-cloudformation-stack Translator.java
    evidence: handler
  - type: AWS::CloudFormation::StackSet
    paths: [TemplateBody]
    when: TemplateURL
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation@7245f76d aws-cloudformation-stackset RequestTranslator.java
    evidence: handler
  - type: AWS::CloudFront::Distribution
    paths: [DistributionConfig/ViewerCertificate/SslSupportMethod]
    when: CloudFrontDefaultCertificate
    is: ["true"]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/writers.ts
    evidence: seen
  - type: AWS::CloudFront::Distribution
    paths: [DistributionConfig/ViewerCertificate/CloudFrontDefaultCertificate]
    when: AcmCertificateArn
    source: platform-engineering-labs/formae-plugin-aws pkg/cfres/cloudfront/distribution.go
    evidence: inferred
  - type: AWS::CloudWatch::Alarm
    paths: [ExtendedStatistic]
    when: Statistic
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::CloudWatch::Alarm
    paths: [Statistic]
    when: ExtendedStatistic
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  # Every pool reads with these names, which the tier LITE rejects.
  - type: AWS::Cognito::UserPool
    paths: [AcrConfiguration]
    value: >-
      {"Level1": {"AcrValue": "urn:cognito:loa:1"}, "Level2": {"AcrValue": "urn:cognito:loa:2"},
      "Level3": {"AcrValue": "urn:cognito:loa:3"}, "Level4": {"AcrValue": "urn:cognito:loa:4"}}
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/8645
    evidence: seen
  # For a program that the Go provider's import has printed.
  - type: AWS::Cognito::UserPool
    paths: [AcrConfiguration]
    when: UserPoolTier
    is: [LITE]
    value: >-
      {"Level1": {"AcrValue": "urn:cognito:loa:1"}, "Level2": {"AcrValue": "urn:cognito:loa:2"},
      "Level3": {"AcrValue": "urn:cognito:loa:3"}, "Level4": {"AcrValue": "urn:cognito:loa:4"}}
    even-if-set: true
    source: https://github.com/go-to-k/cdkd/issues/8645
    evidence: seen
  # A read has each message twice, and the template's copy wins.
  - type: AWS::Cognito::UserPool
    paths: [VerificationMessageTemplate/EmailMessage]
    if-changed: [EmailVerificationMessage]
    source: https://github.com/go-to-k/cdkd/issues/9692
    evidence: seen
  - type: AWS::Cognito::UserPool
    paths: [VerificationMessageTemplate/EmailSubject]
    if-changed: [EmailVerificationSubject]
    source: https://github.com/go-to-k/cdkd/issues/9692
    evidence: seen
  - type: AWS::Cognito::UserPool
    paths: [VerificationMessageTemplate/SmsMessage]
    if-changed: [SmsVerificationMessage]
    source: https://github.com/go-to-k/cdkd/issues/9692
    evidence: seen
  # A program that sets only a lifetime or only its unit means the default of the other.
  - type: AWS::Cognito::UserPoolClient
    paths: [TokenValidityUnits/AccessToken]
    if-changed: [AccessTokenValidity]
    reset: '"hours"'
    source: https://github.com/go-to-k/cdkd/issues/9715
    evidence: inferred
  - type: AWS::Cognito::UserPoolClient
    paths: [AccessTokenValidity]
    if-changed: [TokenValidityUnits/AccessToken]
    source: https://github.com/go-to-k/cdkd/issues/9715
    evidence: inferred
  - type: AWS::Cognito::UserPoolClient
    paths: [TokenValidityUnits/IdToken]
    if-changed: [IdTokenValidity]
    reset: '"hours"'
    source: https://github.com/go-to-k/cdkd/issues/9715
    evidence: inferred
  - type: AWS::Cognito::UserPoolClient
    paths: [IdTokenValidity]
    if-changed: [TokenValidityUnits/IdToken]
    source: https://github.com/go-to-k/cdkd/issues/9715
    evidence: inferred
  - type: AWS::Cognito::UserPoolClient
    paths: [TokenValidityUnits/RefreshToken]
    if-changed: [RefreshTokenValidity]
    reset: '"days"'
    source: https://github.com/go-to-k/cdkd/issues/9715
    evidence: inferred
  - type: AWS::Cognito::UserPoolClient
    paths: [RefreshTokenValidity]
    if-changed: [TokenValidityUnits/RefreshToken]
    source: https://github.com/go-to-k/cdkd/issues/9715
    evidence: inferred
  # The entry lacks its required mode until someone chooses one.
  - type: AWS::Connect::User
    paths: [VoiceEnhancementConfigs]
    value: '[{"Channel": "VOICE"}]'
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/6820
    evidence: seen
  # Copies of the phone settings for each channel, which the handler writes last.
  - type: AWS::Connect::User
    paths: [AfterContactWorkConfigs, AutoAcceptConfigs, PersistentConnectionConfigs, PhoneNumberConfigs]
    if-changed: [PhoneConfig]
    source: https://github.com/go-to-k/cdkd/issues/8876
    evidence: seen
  # A read repeats these engines' connection at the top level, and that copy wins.
  - type: AWS::DMS::Endpoint
    paths: [DatabaseName]
    if-changed: [MicrosoftSqlServerSettings/DatabaseName, MongoDbSettings/DatabaseName]
    source: https://github.com/go-to-k/cdkd/issues/9692
    evidence: seen
  - type: AWS::DMS::Endpoint
    paths: [Port]
    if-changed: [MicrosoftSqlServerSettings/Port, MongoDbSettings/Port]
    source: https://github.com/go-to-k/cdkd/issues/9692
    evidence: seen
  - type: AWS::DMS::Endpoint
    paths: [ServerName]
    if-changed: [MicrosoftSqlServerSettings/ServerName, MongoDbSettings/ServerName]
    source: https://github.com/go-to-k/cdkd/issues/9692
    evidence: seen
  - type: AWS::DMS::Endpoint
    paths: [Username]
    if-changed: [MicrosoftSqlServerSettings/Username, MongoDbSettings/Username]
    source: https://github.com/go-to-k/cdkd/issues/9692
    evidence: seen
  - type: AWS::DocDB::DBCluster
    paths: [MasterUserSecretKmsKeyId]
    when: RotateMasterUserPassword
    source: https://github.com/go-to-k/cdkd/issues/8759
    evidence: seen
  # The schema lacks this value.
  - type: AWS::DynamoDB::GlobalTable
    paths: ["Replicas/*/GlobalTableSettingsReplicationMode"]
    value: '"ENABLED_WITH_OVERRIDES"'
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/8334
    evidence: seen
  - type: AWS::EC2::CapacityReservation
    paths: [EndDate]
    when: EndDateType
    is: [unlimited]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
  - type: AWS::EC2::NatGateway
    paths: [SecondaryPrivateIpAddresses]
    if-changed: [SecondaryAllocationIds]
    only: [removal]
    source: https://github.com/go-to-k/cdkd/issues/8660
    evidence: seen
  # A read has both a count and a list, and the one that stays keeps the old addresses.
  - type: AWS::EC2::NetworkInterface
    paths: [Ipv4Prefixes]
    if-changed: [Ipv4PrefixCount]
    source: https://github.com/go-to-k/cdkd/issues/9322
    evidence: seen
  - type: AWS::EC2::NetworkInterface
    paths: [Ipv4PrefixCount]
    if-changed: [Ipv4Prefixes]
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::EC2::NetworkInterface
    paths: [Ipv6Prefixes]
    if-changed: [Ipv6PrefixCount]
    source: https://github.com/go-to-k/cdkd/issues/9322
    evidence: seen
  - type: AWS::EC2::NetworkInterface
    paths: [Ipv6PrefixCount]
    if-changed: [Ipv6Prefixes]
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::EC2::NetworkInterface
    paths: [Ipv6AddressCount]
    if-changed: [Ipv6Addresses]
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  - type: AWS::EC2::NetworkInterface
    paths: [PrivateIpAddresses]
    when: SecondaryPrivateIpAddressCount
    if-changed: [SecondaryPrivateIpAddressCount]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-read-model-rows.ts
    evidence: seen
  - type: AWS::EC2::Route
    paths: [NetworkInterfaceId]
    when: InstanceId
    on-change: true
    source: EC2 API reference, ReplaceRoute
    evidence: inferred
  - type: AWS::EC2::Route
    paths: [InstanceId]
    when: NetworkInterfaceId
    on-change: true
    source: EC2 API reference, ReplaceRoute
    evidence: inferred
  # A read has an endpoint as a gateway too.
  - type: AWS::EC2::Route
    paths: [GatewayId]
    if-changed: [VpcEndpointId]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-read-model-rows.ts
    evidence: seen
  # Beside a tag, the handler would take a removal for a modification of the volume, which then has nothing to modify.
  - type: AWS::EC2::Volume
    paths: [Iops, Throughput]
    when: VolumeType
    is: [gp2]
    except-tags: true
    source: https://github.com/go-to-k/cdk-real-drift/issues/1717; https://github.com/go-to-k/cdkd/issues/8380
    evidence: seen
  - type: AWS::EC2::Volume
    paths: [Iops, Throughput]
    when: VolumeType
    is: [sc1, st1, standard]
    except-tags: true
    source: EC2 API reference, ModifyVolume
    evidence: inferred
  - type: AWS::EC2::Volume
    paths: [Throughput]
    when: VolumeType
    is: [io1, io2]
    except-tags: true
    source: EC2 API reference, ModifyVolume
    evidence: inferred
  # The baseline of a small gp2 volume is below the minimum of gp3.
  - type: AWS::EC2::Volume
    paths: [Iops]
    when: VolumeType
    is: [gp3]
    on-change: true
    source: EC2 API reference, ModifyVolume
    evidence: inferred
  - type: AWS::ECS::Service
    paths: [DesiredCount]
    when: SchedulingStrategy
    is: [DAEMON]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
  # A release belongs to one Kubernetes version.
  - type: AWS::EKS::Nodegroup
    paths: [ReleaseVersion]
    when: Version
    on-change: true
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-read-model-rows.ts
    evidence: seen
  # Other updates keep these values, because the handler would take their removal for a request to replace the nodes.
  - type: AWS::EKS::Nodegroup
    paths: [ReleaseVersion, Version]
    when: AmiType
    is: [CUSTOM]
    if-changed: [LaunchTemplate]
    source: https://github.com/pulumi/pulumi-aws-native/issues/1747
    evidence: inferred
  - type: AWS::ElasticLoadBalancingV2::Listener
    paths: [MutualAuthentication, SslPolicy]
    when: Protocol
    is: [HTTP, TCP, TCP_UDP, UDP]
    on-change: true
    source: Elastic Load Balancing API reference, CreateListener
    evidence: inferred
  # A read has a path or a host in both forms, and `Values: []` in the other conditions.
  - type: AWS::ElasticLoadBalancingV2::ListenerRule
    paths: ["Conditions/*/Values"]
    when: [HostHeaderConfig, HttpHeaderConfig, HttpRequestMethodConfig, PathPatternConfig, QueryStringConfig, SourceIpConfig]
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/6663
    evidence: seen
  # For a program with the short form. The source shows the refusal, but only the cure above.
  - type: AWS::ElasticLoadBalancingV2::ListenerRule
    paths: ["Conditions/*/HostHeaderConfig", "Conditions/*/PathPatternConfig"]
    when: Values
    source: https://github.com/go-to-k/cdkd/issues/6663
    evidence: inferred
  - type: AWS::ElasticLoadBalancingV2::TargetGroup
    paths: [HealthCheckPath, Matcher]
    when: HealthCheckProtocol
    is: [TCP]
    source: https://github.com/go-to-k/cdk-real-drift/issues/1717
    evidence: seen
  - type: AWS::Events::EventBusPolicy
    paths: [Statement]
    when: [Action, Condition, Principal]
    source: https://github.com/go-to-k/cdkd/issues/8046
    evidence: seen
  - type: AWS::Glue::Job
    paths: [AllocatedCapacity, MaxCapacity]
    when: WorkerType
    source: https://github.com/go-to-k/cdk-real-drift/issues/266
    evidence: inferred
  - type: AWS::Glue::Job
    paths: [AllocatedCapacity, NumberOfWorkers, WorkerType]
    when: MaxCapacity
    source: Glue API reference, JobUpdate
    evidence: inferred
  # A read has the capacity in several forms, and any of them undoes the removal of another.
  - type: AWS::Glue::Job
    paths: [AllocatedCapacity, MaxCapacity]
    if-changed: [AllocatedCapacity, MaxCapacity, NumberOfWorkers, WorkerType]
    source: https://github.com/go-to-k/cdkd/issues/8643
    evidence: seen
  - type: AWS::Glue::Job
    paths: [NumberOfWorkers, WorkerType]
    if-changed: [AllocatedCapacity, MaxCapacity]
    source: https://github.com/go-to-k/cdkd/issues/8643
    evidence: seen
  - type: AWS::GuardDuty::Detector
    paths: [DataSources]
    when: Features
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
  - type: AWS::GuardDuty::Detector
    paths: [Features]
    when: DataSources
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: inferred
  # A read has both this feature and its successor, RUNTIME_MONITORING.
  - type: AWS::GuardDuty::Detector
    paths: [Features]
    entry: { Name: EKS_RUNTIME_MONITORING, Status: DISABLED }
    key: Name
    source: https://github.com/go-to-k/cdk-real-drift/issues/1752
    evidence: seen
  - type: AWS::GuardDuty::Detector
    paths: [Features]
    entry: { Name: RUNTIME_MONITORING, Status: DISABLED }
    key: Name
    items: [EKS_RUNTIME_MONITORING]
    source: GuardDuty API reference, DetectorFeatureConfiguration
    evidence: inferred
  - type: AWS::Kinesis::Stream
    paths: [ShardCount]
    when: StreamModeDetails/StreamMode
    is: [ON_DEMAND]
    source: go-to-k/cdk-real-drift@c00ed982 src/diff/classify.ts
    evidence: inferred
  - type: AWS::KinesisAnalyticsV2::Application
    paths:
      - ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointInterval
      - ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointingEnabled
      - ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/MinPauseBetweenCheckpoints
      - ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/LogLevel
      - ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/MetricsLevel
      - ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/AutoScalingEnabled
      - ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/Parallelism
      - ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/ParallelismPerKPU
    when: ConfigurationType
    is: [DEFAULT]
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/9304
    evidence: seen
  # A plain S3 destination reads as an extended one, and an update may have only one destination.
  - type: AWS::KinesisFirehose::DeliveryStream
    paths: [ExtendedS3DestinationConfiguration]
    when:
      - AmazonOpenSearchServerlessDestinationConfiguration
      - AmazonopensearchserviceDestinationConfiguration
      - ElasticsearchDestinationConfiguration
      - HttpEndpointDestinationConfiguration
      - IcebergDestinationConfiguration
      - RedshiftDestinationConfiguration
      - S3DestinationConfiguration
      - SnowflakeDestinationConfiguration
      - SplunkDestinationConfiguration
    source: aws-cloudformation/aws-cloudformation-resource-providers-kinesisfirehose@2d4ba0e9 deliverystream ReadHandler.java, UpdateHandler.java
    evidence: handler
  - type: AWS::Lambda::Function
    paths: [LoggingConfig/ApplicationLogLevel, LoggingConfig/SystemLogLevel]
    when: LogFormat
    is: [Text]
    source: cfn-lint rule E3696
    evidence: inferred
  # The source measured a log group. The API allows both settings only for a bucket.
  - type: AWS::Logs::Delivery
    paths: [S3EnableHiveCompatiblePath, S3SuffixPath]
    when: DeliveryDestinationType
    is: [CWL, FH, XRAY]
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/8333
    evidence: seen
  - type: AWS::OpenSearchService::Domain
    paths: [AdvancedOptions]
    entry: { Key: override_main_response_version, Value: "false" }
    source: https://github.com/pulumi/pulumi-aws-native/issues/2841; https://github.com/go-to-k/cdkd/issues/6676
    evidence: seen
  # A domain that cannot have these features rejects them even while they are disabled.
  - type: AWS::OpenSearchService::Domain
    paths: [AIMLOptions]
    value: '{"S3VectorsEngine": {"Enabled": false}, "ServerlessVectorAcceleration": {"Enabled": false}}'
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/6676
    evidence: seen
  # Only a member of a global cluster can have it.
  - type: AWS::RDS::DBCluster
    paths: [EnableGlobalWriteForwarding]
    if-changed: [GlobalClusterIdentifier]
    only: [removal]
    source: https://github.com/go-to-k/cdkd/issues/8719
    evidence: seen
  # The baseline throughput marks a gp3 volume that is too small for provisioned IOPS. The handler sends the IOPS of
  # such a volume with every update; see pulumi/pulumi-aws-native#968.
  - type: AWS::RDS::DBInstance
    paths: [Iops]
    when: StorageThroughput
    is: ["125"]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance Translator.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    paths: [ProcessorFeatures]
    when: UseDefaultProcessorFeatures
    is: ["true"]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance Translator.java
    evidence: handler
  # A read has these for a managed directory, but a write takes them for a self-managed one.
  - type: AWS::RDS::DBInstance
    paths: [DomainDnsIps, DomainFqdn]
    when: Domain
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/8730
    evidence: seen
  - type: AWS::RDS::DBInstance
    paths: [DomainDnsIps, DomainFqdn]
    if-changed: [Domain]
    only: [removal]
    source: https://github.com/go-to-k/cdkd/issues/8730
    evidence: seen
  # ModifyClusterMaintenance takes a duration or an end time.
  - type: AWS::Redshift::Cluster
    paths: [DeferMaintenanceEndTime]
    when: DeferMaintenanceDuration
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift@06507148 aws-redshift-cluster Translator.java
    evidence: handler
  - type: AWS::Route53::RecordSet
    paths: [ResourceRecords, TTL]
    when: AliasTarget
    on-change: true
    source: Route 53 API reference, ResourceRecordSet
    evidence: inferred
  # The singular properties are write-only, and reads return the plural.
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/Transitions"]
    when: Transition
    source: dependentExcluded in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/NoncurrentVersionTransitions"]
    when: NoncurrentVersionTransition
    source: dependentExcluded in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/NoncurrentVersionExpiration"]
    when: NoncurrentVersionExpirationInDays
    source: the descriptions in the resource schema
    evidence: inferred
  # Alternatives that someone may have exchanged in the console.
  - type: AWS::KinesisAnalyticsV2::Application
    paths:
      - ApplicationConfiguration/ApplicationCodeConfiguration/CodeContent/ZipFileContent
    when: S3ContentLocation
    on-change: true
    source: the API model of the service
    evidence: inferred
  - type: AWS::NetworkFirewall::RuleGroup
    paths:
      - RuleGroup/RulesSource/RulesSourceList
      - RuleGroup/RulesSource/StatefulRules
      - RuleGroup/RulesSource/StatelessRulesAndCustomActions
    when: RulesString
    on-change: true
    source: the API model of the service
    evidence: inferred
  - type: AWS::S3::Bucket
    paths:
      - ReplicationConfiguration/Rules/*/Filter/And
      - ReplicationConfiguration/Rules/*/Filter/TagFilter
    when: Prefix
    on-change: true
    source: the API model of the service
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/ExpirationDate"]
    when: ExpirationInDays
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/ExpirationInDays"]
    when: ExpirationDate
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/ExpirationDate", "LifecycleConfiguration/Rules/*/ExpirationInDays"]
    when: ExpiredObjectDeleteMarker
    is: ["true"]
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/Transitions/*/TransitionDate"]
    when: TransitionInDays
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["LifecycleConfiguration/Rules/*/Transitions/*/TransitionInDays"]
    when: TransitionDate
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: [ObjectLockConfiguration/Rule/DefaultRetention/Days]
    when: Years
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: [ObjectLockConfiguration/Rule/DefaultRetention/Years]
    when: Days
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["WebsiteConfiguration/RoutingRules/*/RedirectRule/ReplaceKeyPrefixWith"]
    when: ReplaceKeyWith
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["WebsiteConfiguration/RoutingRules/*/RedirectRule/ReplaceKeyWith"]
    when: ReplaceKeyPrefixWith
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: ["BucketEncryption/ServerSideEncryptionConfiguration/*/ServerSideEncryptionByDefault/KMSMasterKeyID"]
    when: SSEAlgorithm
    is: [AES256]
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3Express::DirectoryBucket
    paths: ["BucketEncryption/ServerSideEncryptionConfiguration/*/ServerSideEncryptionByDefault/KMSMasterKeyID"]
    when: SSEAlgorithm
    is: [AES256]
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::S3Tables::TableBucket
    paths: [EncryptionConfiguration/KMSKeyArn]
    when: SSEAlgorithm
    is: [AES256]
    on-change: true
    source: the descriptions in the resource schema
    evidence: inferred
  - type: AWS::SQS::Queue
    paths: [SqsManagedSseEnabled]
    when: KmsMasterKeyId
    on-change: true
    source: go-to-k/cdkd@8ee42359 src/provisioning/providers/sqs-queue-provider.ts
    evidence: inferred
  # A new version cannot have the name of the last one.
  - type: AWS::SSM::Document
    paths: [VersionName]
    if-changed: [Content]
    source: https://github.com/go-to-k/cdkd/issues/8876
    evidence: seen
  - type: AWS::SecretsManager::RotationSchedule
    paths: [RotationRules/AutomaticallyAfterDays]
    when: ScheduleExpression
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/6497
    evidence: seen
  - type: AWS::StepFunctions::StateMachine
    paths: [DefinitionString]
    when: [Definition, DefinitionS3Location]
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions@3df87f89 statemachine DefinitionProcessor.java
    evidence: handler
  - type: AWS::StepFunctions::StateMachineAlias
    paths: [RoutingConfiguration]
    when: DeploymentPreference
    source: https://github.com/go-to-k/cdkd/issues/6818
    evidence: seen
  # A read has both spellings of the encryption, which must agree.
  - type: AWS::StorageGateway::NFSFileShare
    paths: [KMSEncrypted]
    when: EncryptionType
    if-changed: [EncryptionType]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-paired-spelling-writes.ts
    evidence: seen
  - type: AWS::StorageGateway::NFSFileShare
    paths: [EncryptionType]
    when: KMSEncrypted
    if-changed: [KMSEncrypted]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-paired-spelling-writes.ts
    evidence: seen
  - type: AWS::StorageGateway::SMBFileShare
    paths: [KMSEncrypted]
    when: EncryptionType
    if-changed: [EncryptionType]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-paired-spelling-writes.ts
    evidence: seen
  - type: AWS::StorageGateway::SMBFileShare
    paths: [EncryptionType]
    when: KMSEncrypted
    if-changed: [KMSEncrypted]
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-paired-spelling-writes.ts
    evidence: seen
  - type: AWS::VpcLattice::ServiceNetworkVpcAssociation
    paths: [DnsOptions/PrivateDnsSpecifiedDomains]
    when: PrivateDnsPreference
    is: [ALL_DOMAINS, VERIFIED_DOMAINS_ONLY]
    not-imported: true
    source: https://github.com/go-to-k/cdkd/issues/8055
    evidence: seen

# Empty values that a read returns and that the handler rejects, although the schema allows them.
# An update removes them unless the program sets them.
rejected-empty:
  - type: AWS::CodePipeline::Pipeline
    paths: ["Triggers/*/GitConfiguration/PullRequest", "Triggers/*/GitConfiguration/Push/*/Branches/Excludes"]
    source: https://github.com/go-to-k/cdkd/issues/8078
    evidence: seen
  - type: AWS::DataSync::Task
    paths: [Schedule]
    source: https://github.com/go-to-k/cdkd/issues/6676
    evidence: seen
  - type: AWS::ImageBuilder::DistributionConfiguration
    paths: ["Distributions/*/AmiDistributionConfiguration/TargetAccountIds"]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
  - type: AWS::ImageBuilder::DistributionConfiguration
    paths:
      - Distributions/*/AmiDistributionConfiguration/AmiTags
      - Distributions/*/FastLaunchConfigurations
      - Distributions/*/LaunchTemplateConfigurations
    source: https://github.com/go-to-k/cdkd/issues/8219
    evidence: seen
  - type: AWS::ImageBuilder::ImagePipeline
    paths: [ImageTags]
    source: https://github.com/go-to-k/cdkd/issues/8779
    evidence: seen
  - type: AWS::ImageBuilder::InfrastructureConfiguration
    paths: [ResourceTags]
    source: https://github.com/go-to-k/cdkd/issues/6569
    evidence: seen
  - type: AWS::Lambda::EventSourceMapping
    paths: [DestinationConfig/OnFailure]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
  - type: AWS::S3::StorageLens
    paths: [StorageLensConfiguration/Include/Regions]
    source: https://github.com/go-to-k/cdkd/issues/8190
    evidence: seen
  - type: AWS::VpcLattice::Rule
    paths: [Match/HttpMatch/HeaderMatches]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen

# Strings that AWS adds to a list and that the handler rejects, in any letter case. An update removes them, also if the
# program lists them, and then the list and its parents if nothing else is left in them.
rejected-items:
  # AWS adds the header once the gateway has a policy engine. The source shows the refusal on the service's own API.
  - type: AWS::BedrockAgentCore::GatewayTarget
    paths: [MetadataConfiguration/AllowedRequestHeaders]
    items: [x-amzn-bedrock-agentcore-policy-session-id]
    source: hashicorp/terraform-provider-aws#49447
    evidence: inferred

# Defaults that AWS fills in and that the handler rejects for some resources. Only a second attempt removes one, whether
# or not the state knows its origin, and never if the program sets the path. The paths are top-level.
#   value:    the exact default, as JSON. Its removal must change nothing in AWS.
#   mentions: a word, in lowercase, that AWS's refusal of the first attempt must have.
rejected-defaults:
  # The source shows the refusal for a service without endpoint policies, but neither the cause nor the cure.
  - type: AWS::EC2::VPCEndpoint
    paths: [PolicyDocument]
    value: '{"Statement": [{"Action": "*", "Resource": "*", "Effect": "Allow", "Principal": "*"}]}'
    mentions: policy
    source: https://github.com/pulumi/pulumi-aws-native/issues/1711
    evidence: inferred

# Values that AWS fills in and that the handler then needs, or whose removal opens access. They stay beside a change,
# also in a second attempt.
kept:
  # The handler rejects the removal of an empty value.
  - type: AWS::Cognito::UserPool
    paths: [AliasAttributes, UsernameAttributes]
    source: https://github.com/go-to-k/cdkd/issues/8145
    evidence: seen
  # An update needs each of these if the read has it, even an empty list.
  - type: AWS::EKS::Cluster
    paths:
      - ResourcesVpcConfig/ControlPlaneEgressMode
      - ResourcesVpcConfig/EndpointPrivateAccess
      - ResourcesVpcConfig/EndpointPublicAccess
      - ResourcesVpcConfig/PublicAccessCidrs
      - ResourcesVpcConfig/SecurityGroupIds
    source: go-to-k/cdkd@ee196ac4 src/provisioning/cc-read-model-rows.ts
    evidence: seen
  # IAM fills in a thumbprint at creation. The source shows that an update without one fails.
  - type: AWS::IAM::OIDCProvider
    paths: [ThumbprintList]
    source: https://github.com/go-to-k/cdkd/issues/8040
    evidence: seen
  # The handler rejects the removal of an empty value.
  - type: AWS::OpenSearchService::Application
    paths: [AppConfigs, DataSources, IamIdentityCenterOptions]
    source: https://github.com/go-to-k/cdkd/issues/8708
    evidence: seen
  # S3 turns all four settings on at creation, and turns off each one that a request omits.
  - type: AWS::S3::AccessPoint
    paths: [PublicAccessBlockConfiguration]
    source: S3 API reference, PublicAccessBlockConfiguration
    evidence: inferred
  - type: AWS::S3::Bucket
    paths: [PublicAccessBlockConfiguration]
    source: S3 API reference, PutPublicAccessBlock
    evidence: inferred

# Top-level versions and sizes that seldom can be lowered. A refresh keeps the program's value if AWS has a higher one,
# and warns. A wrong row leaves that drift unrepaired.
growing:
  - type: AWS::EC2::Volume
    paths: [Size]
    source: EC2 API reference, ModifyVolume
    evidence: inferred
  # EKS can go back one version within seven days. To send that, deploy the new version and then the old one.
  - type: AWS::EKS::Cluster
    paths: [Version]
    source: EKS API reference, UpdateClusterVersion
    evidence: inferred
  - type: AWS::RDS::DBCluster
    paths: [AllocatedStorage, EngineVersion]
    source: RDS API reference, ModifyDBCluster
    evidence: inferred
  - type: AWS::RDS::DBInstance
    paths: [AllocatedStorage, EngineVersion]
    source: RDS API reference, ModifyDBInstance
    evidence: inferred

# Lists of strings that the schema calls unordered, but whose order counts under one setting. Reordering one is an edit.
#   when, is: as in `not-resent`, for the new inputs.
ordered:
  - type: AWS::Batch::ComputeEnvironment
    paths: [ComputeResources/InstanceTypes]
    when: ComputeResources/AllocationStrategy
    is: [BEST_FIT_PROGRESSIVE_ORDERED, SPOT_CAPACITY_OPTIMIZED_PRIORITIZED]
    source: Batch API reference, ComputeResource
    evidence: inferred

# Top-level lists whose items do not depend on each other, like tags. An edit of one item sends the others as AWS has
# them. A wrong row mixes two people's changes into a list that neither has chosen.
#   key: the property that identifies an item.
independent:
  # Autoscaling moves the capacity of each index.
  - type: AWS::DynamoDB::Table
    paths: [GlobalSecondaryIndexes]
    key: IndexName
    source: DynamoDB API reference, GlobalSecondaryIndexUpdate
    evidence: inferred

# Entries that the inputs of an import omit, because a program that lists them could not be updated. The checkpoint has them.
#   entry, key: as in `excluded`. The empty string also matches an absent value.
not-imported:
  # A read has 22 attributes, and the source shows that an update accepts at most 20.
  - type: AWS::ElasticLoadBalancingV2::LoadBalancer
    paths: [LoadBalancerAttributes]
    entry: { Value: "" }
    source: https://github.com/go-to-k/cdk-real-drift/pull/49
    evidence: inferred
