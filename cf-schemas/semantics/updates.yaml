# yaml-language-server: $schema=../../docs/schemas/updates.json
#
# Facts about update handlers that no schema states; see docs/decisions/0004-patches-use-the-live-model.md.
#
# Paths use CloudFormation names, `/` between them and `*` for a list element. `evidence` is `seen` if the source
# reports the behavior on AWS, and `inferred` otherwise. The rows are model-written from their sources.
# provider/build.rs compiles this file, and the provider's tests check every type and path against the metadata.

# Write-only values that an update omits while they are unchanged: sending them has an effect, and the handler keeps
# what it does not get. If anything below a path changes, all of it is sent. A wrong row loses a value.
#   unless-changed: other paths whose change needs the value. It is still omitted under `ignoreChanges`.
#   if-ignored:     the row applies only under `ignoreChanges`, where the program's value is a placeholder.
not-resent:
  - type: AWS::ApiGateway::RestApi
    paths: [Body, BodyS3Location]
    if-ignored: true
    source: API Gateway API reference, PutRestApi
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
  - type: AWS::ECS::Service
    paths: [ForceNewDeployment]
    source: ECS API reference, UpdateService
    evidence: inferred
  # Only UpdateFunctionCode sets the architecture.
  - type: AWS::Lambda::Function
    paths: [Code]
    unless-changed: [Architectures]
    source: https://github.com/go-to-k/cdk-real-drift/issues/1596
    evidence: seen
  - type: AWS::RDS::DBCluster
    paths: [MasterUserPassword]
    if-ignored: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds aws-rds-dbcluster Translator.java
    evidence: inferred
  - type: AWS::RDS::DBInstance
    paths: [MasterUserPassword]
    if-ignored: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds aws-rds-dbinstance Translator.java
    evidence: inferred
  # A resent key restarts the replication of backups.
  - type: AWS::RDS::DBInstance
    paths: [AutomaticBackupReplicationKmsKeyId]
    unless-changed: [AutomaticBackupReplicationRegion, AutomaticBackupReplicationRetentionPeriod, BackupRetentionPeriod]
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds aws-rds-dbinstance util/ResourceModelHelper.java
    evidence: inferred
  # A new version of the document needs its attachments.
  - type: AWS::SSM::Document
    paths: [Attachments]
    unless-changed: [Content, DocumentFormat, Requires, TargetType, VersionName]
    source: aws-cloudformation/aws-cloudformation-resource-providers-ssm aws-ssm-document UpdateHandler.java
    evidence: inferred
  # The handler would generate a new password.
  - type: AWS::SecretsManager::Secret
    paths: [GenerateSecretString]
    source: https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/2210
    evidence: inferred
  - type: AWS::SecretsManager::Secret
    paths: [SecretString]
    if-ignored: true
    source: Secrets Manager API reference, UpdateSecret
    evidence: inferred
  - type: AWS::StepFunctions::StateMachine
    paths: [Definition, DefinitionS3Location]
    if-ignored: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions statemachine DefinitionProcessor.java
    evidence: inferred

# Write-only values that every update sends, although they are conditionally create-only.
resent:
  # Only the parent is conditionally create-only, and nothing shows that the handler keeps the user.
  - type: AWS::Elasticsearch::Domain
    paths: [AdvancedSecurityOptions/MasterUserOptions]
    source: conditionalCreateOnlyProperties in the resource schema
    evidence: inferred

# Inputs whose change the handler rejects, although the schema allows it. The preview warns.
unchangeable:
  - type: AWS::ApiGatewayV2::Api
    paths: [Body, BodyS3Location]
    source: https://github.com/go-to-k/cdkd/issues/5260
    evidence: seen

# Values that AWS fills in and that the handler rejects beside another. An update removes them unless the program sets them.
#   when:      the other value, relative to the parent of the paths. Rows whose `when` the program sets apply first.
#   is:        the row applies only if `when` is one of these.
#   on-change: the row applies only to an update that changes `when`.
excluded:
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
  - type: AWS::EC2::CapacityReservation
    paths: [EndDate]
    when: EndDateType
    is: [unlimited]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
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
  - type: AWS::EC2::Volume
    paths: [Iops, Throughput]
    when: VolumeType
    is: [gp2]
    source: https://github.com/go-to-k/cdk-real-drift/issues/1717
    evidence: seen
  - type: AWS::EC2::Volume
    paths: [Iops, Throughput]
    when: VolumeType
    is: [sc1, st1, standard]
    source: EC2 API reference, ModifyVolume
    evidence: inferred
  - type: AWS::EC2::Volume
    paths: [Throughput]
    when: VolumeType
    is: [io1, io2]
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
  - type: AWS::ElasticLoadBalancingV2::Listener
    paths: [MutualAuthentication, SslPolicy]
    when: Protocol
    is: [HTTP, TCP, TCP_UDP, UDP]
    on-change: true
    source: Elastic Load Balancing API reference, CreateListener
    evidence: inferred
  - type: AWS::ElasticLoadBalancingV2::TargetGroup
    paths: [HealthCheckPath, Matcher]
    when: HealthCheckProtocol
    is: [TCP]
    source: https://github.com/go-to-k/cdk-real-drift/issues/1717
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
  - type: AWS::Kinesis::Stream
    paths: [ShardCount]
    when: StreamModeDetails/StreamMode
    is: [ON_DEMAND]
    source: go-to-k/cdk-real-drift@c00ed982 src/diff/classify.ts
    evidence: inferred
  - type: AWS::Lambda::Function
    paths: [LoggingConfig/ApplicationLogLevel, LoggingConfig/SystemLogLevel]
    when: LogFormat
    is: [Text]
    source: cfn-lint rule E3696
    evidence: inferred
  # The baseline throughput marks a gp3 volume that is too small for provisioned IOPS.
  - type: AWS::RDS::DBInstance
    paths: [Iops]
    when: StorageThroughput
    is: ["125"]
    source: https://github.com/pulumi/pulumi-aws-native/issues/968
    evidence: inferred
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
  - type: AWS::SQS::Queue
    paths: [SqsManagedSseEnabled]
    when: KmsMasterKeyId
    on-change: true
    source: go-to-k/cdkd@8ee42359 src/provisioning/providers/sqs-queue-provider.ts
    evidence: inferred
  - type: AWS::StepFunctions::StateMachine
    paths: [DefinitionString]
    when: Definition
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions statemachine DefinitionProcessor.java
    evidence: inferred
  - type: AWS::StepFunctions::StateMachine
    paths: [DefinitionString]
    when: DefinitionS3Location
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions statemachine DefinitionProcessor.java
    evidence: inferred

# Empty values that a read returns and that the handler rejects, although the schema allows them.
# An update removes them unless the program sets them.
rejected-empty:
  - type: AWS::ImageBuilder::DistributionConfiguration
    paths: ["Distributions/*/AmiDistributionConfiguration/TargetAccountIds"]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
  - type: AWS::Lambda::EventSourceMapping
    paths: [DestinationConfig/OnFailure]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
  - type: AWS::VpcLattice::Rule
    paths: [Match/HttpMatch/HeaderMatches]
    source: go-to-k/cdk-real-drift@c00ed982 src/revert/plan.ts
    evidence: seen
