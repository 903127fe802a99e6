# Writes that AWS's handlers reject or ignore although the schema allows them, and values that only reads add.
# emulator/docs/realistic-models.md has their limits. The provider's tables in cf-schemas/semantics/ are written
# separately, so that each checks the other. An error code that a source does not give is assumed to be InvalidRequest.
#
# Each type has a list of rules, with these fields:
#
# paths      The properties, as JSON pointers.
# then       The effect on each of `paths`; see below.
# when       Conditions, which must all hold; README.md in this folder has their format. `blocks` ignores them.
# siblings   Like `when`, but relative to each object that has the property, such as one list item. `keep`, `ignore`,
#            `blocks` and `stack-template` ignore them.
# tags-only  `true` restricts a rule to the updates that change nothing but `Tags`, and `false` to the others.
# matching   A pattern that restricts `reject`, `not-found` and `contents` to some values.
# always     With `true`, the rule applies in every profile, as most that keep a write-only value do.
# source     The report or reference.
# evidence   `seen` on AWS, or `inferred`.
#
# The effects:
#
# echo: {value, beside}
#     Reads return `value` for a missing property or an empty list, even if the schema rejects it; with `beside`, only
#     next to that property. A web ACL has `Description: ""`, which fails its next update.
# echo-json: POINTER
#     Reads return that write-only document, serialized, for a missing property.
# derive: VALUE
#     Like `echo`, but a string that starts with `/` is a pointer into the stored object that has the property.
#     A listener rule's condition gets its `Values` from `/PathPatternConfig/Values`.
# stack-template
#     Reads mask the `NoEcho` parameters of that template as `****`, and return its outputs. An update that keeps a mask
#     stores it.
# reject: {on, code, message}
#     A create or update (or only the one in `on`) fails if its model has the property. `code` defaults to
#     InvalidRequest.
# keep
#     An update without the property, or with `{}`, preserves the stored value, as for a role's `MaxSessionDuration`.
# ignore
#     An update succeeds without changing the property.
# not-found
#     The create succeeds, but reads, updates and deletes report NotFound, as for a schedule outside the default group.
# contents: {message}
#     A property outside the schema, hidden from reads, makes deletes fail.
# blocks: {type, message}
#     The resource that the property identifies cannot be deleted while this one exists, nor at the first attempt within
#     a minute afterwards.

AWS::AmazonMQ::Broker:
  - paths: [/Configuration, /EngineVersion, /Users]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ApiGateway::RestApi:
  - paths: [/DisableExecuteApiEndpoint, /ApiKeySourceType]
    then: keep
    source: &removal-has-no-effect go-to-k/cdk-real-drift, src/revert/plan.ts (REVERT_SET_DEFAULT_PATHS)
    evidence: seen

AWS::ApiGatewayV2::Api:
  - paths: [/Body, /BodyS3Location]
    when: [{ path: /Name, present: true }]
    then:
      reject: { message: "Redundant fields [name] provided when either Body or BodyS3Location is not empty" }
    source: &redundant-fields aws/aws-cdk#15754; go-to-k/cdkd#5260
    evidence: seen
  - paths: [/Body, /BodyS3Location]
    when: [{ path: /ProtocolType, present: true }]
    then:
      reject: { message: "Redundant fields [protocolType] provided when either Body or BodyS3Location is not empty" }
    source: *redundant-fields
    evidence: seen
  - paths: [/Body, /BodyS3Location, /BasePath, /FailOnWarnings]
    then: keep
    always: true
    source: go-to-k/cdkd#5260
    evidence: seen
  - paths: [/DisableExecuteApiEndpoint]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::AppFabric::AppAuthorization:
  - paths: [/Credential]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::Batch::ComputeEnvironment:
  - paths: [/ReplaceComputeEnvironment, /UpdatePolicy]
    when: &fargate [{ path: /ComputeResources/Type, is: [FARGATE, FARGATE_SPOT] }]
    then:
      reject: { on: update, message: "The following parameters can't be updated for Fargate compute environment: allocationStrategy, type" }
    source: go-to-k/cdkd#6822
    evidence: seen
  - paths: [/ReplaceComputeEnvironment, /UpdatePolicy]
    when: *fargate
    then: keep
    always: true
    source: go-to-k/cdkd#6822
    evidence: seen

AWS::Bedrock::Guardrail:
  - paths: [/SensitiveInformationPolicyConfig/RegexesConfig]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift, test corpus
    evidence: seen

AWS::BedrockAgentCore::ApiKeyCredentialProvider:
  - paths: [/ApiKey]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::BedrockAgentCore::OAuth2CredentialProvider:
  - paths: [/Oauth2ProviderConfigInput]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::CloudFormation::Stack:
  # The handler passes the parameters of its model to UpdateStack as literals, so an update stores a mask that it keeps.
  - paths: [/TemplateBody]
    then: stack-template
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation, stack/Translator.java
    evidence: inferred

AWS::CloudFormation::StackSet:
  - paths: [/StackInstancesGroup]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation, stackset/util/InstancesAnalyzer.java
    evidence: inferred

AWS::CloudFront::Distribution:
  - paths: [/DistributionConfig/ViewerCertificate/SslSupportMethod]
    when: [{ path: /DistributionConfig/ViewerCertificate/CloudFrontDefaultCertificate, is: true }]
    then:
      reject:
        on: update
        message: IamCertificateId or AcmCertificateArn can be specified only if SslSupportMethod must also be specified and vice-versa
    source: go-to-k/cdk-real-drift, src/revert/writers.ts
    evidence: seen

AWS::CloudFront::KeyValueStore:
  - paths: [/ImportSource]
    then: { reject: { on: update, code: NotUpdatable } }
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/ImportSource]
    then: keep
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::CloudFront::ResponseHeadersPolicy:
  - paths: [/ResponseHeadersPolicyConfig/SecurityHeadersConfig/ContentSecurityPolicy]
    then: { echo: { value: {} } }
    source: go-to-k/cdk-real-drift, test corpus
    evidence: seen

AWS::Cognito::UserPool:
  - paths: [/DeletionProtection, /Policies]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::Cognito::UserPoolClient:
  - paths: [/RefreshTokenValidity, /EnableTokenRevocation, /AuthSessionValidity]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::Connect::User:
  - paths: [/Password]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect, user/UpdateHandler.java
    evidence: inferred
  # The schema requires a mode in each entry.
  - paths: [/VoiceEnhancementConfigs]
    then: { echo: { value: [{ Channel: VOICE }] } }
    source: go-to-k/cdkd#6820
    evidence: seen

AWS::DataSync::LocationAzureBlob:
  - paths: [/AzureBlobSasConfiguration]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::DataSync::Task:
  - paths: [/Name]
    then: { echo: { value: "" } }
    source: go-to-k/cdkd#6676
    evidence: seen
  - paths: [/Schedule]
    matching: ^\{\}$
    then: { reject: { on: update, message: "Value null at 'schedule.scheduleExpression' failed to satisfy constraint" } }
    source: go-to-k/cdkd#6676
    evidence: seen

AWS::DMS::Endpoint:
  - paths: [/Password]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::DocDB::DBCluster:
  - paths: [/MasterUserPassword]
    then: keep
    always: true
    source: DocumentDB API reference, ModifyDBCluster
    evidence: inferred

AWS::DocDBElastic::Cluster:
  - paths: [/AdminUserPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-docdbelastic, cluster/RequestTranslator.java
    evidence: inferred

AWS::EC2::CapacityReservation:
  - paths: [/EndDate]
    when: [{ path: /EndDateType, is: unlimited }]
    then: { reject: { message: "EndDate cannot be specified if EndDateType is unlimited" } }
    source: go-to-k/cdk-real-drift, src/revert/plan.ts
    evidence: seen

AWS::EC2::Instance:
  - paths: [/MetadataOptions]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::EC2::SecurityGroup:
  - paths: [/GroupName]
    matching: ^sg-
    then:
      reject: { on: create, message: "Value for parameter GroupName is invalid. Group names may not be in the format sg-*." }
    source: EC2 API reference, CreateSecurityGroup
    evidence: inferred

AWS::EC2::Subnet:
  - paths: [/EnableDns64, /PrivateDnsNameOptionsOnLaunch]
    then: keep
    source: go-to-k/cdk-real-drift#651
    evidence: seen

AWS::EC2::TransitGatewayAttachment: &attachment
  - paths: [/TransitGatewayId]
    then:
      blocks: { type: AWS::EC2::TransitGateway, message: "{identifier} has non-deleted VPC Attachments: {blocker}." }
    source: carina-rs/carina#1523
    evidence: seen

AWS::EC2::TransitGatewayVpcAttachment: *attachment

AWS::EC2::Volume:
  - paths: [/Iops]
    when: [{ path: /VolumeType, is: gp3 }]
    then: { echo: { value: 3000 } }
    source: go-to-k/cdk-real-drift#1471
    evidence: seen
  - paths: [/Throughput]
    when: [{ path: /VolumeType, is: gp3 }]
    then: { echo: { value: 125 } }
    source: go-to-k/cdk-real-drift#1471
    evidence: seen
  - paths: [/Iops]
    when: [{ path: /VolumeType, is: [gp2, standard, st1, sc1] }]
    then: { reject: { message: "The parameter iops is not supported for this volume type." } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  - paths: [/Throughput]
    when: [{ path: /VolumeType, is: [gp2, standard, st1, sc1, io1, io2] }]
    then: { reject: { message: "The parameter throughput is not supported for this volume type." } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  - paths: [/VolumeType]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::EC2::VPNConnection:
  - paths: [/VpnTunnelOptionsSpecifications]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ECR::Repository:
  # The delete handler gets no write-only values, so EmptyOnDelete has no effect.
  - paths: [/Images]
    then:
      contents: { message: "The repository with name '{identifier}' cannot be deleted because it still contains images" }
    source: pulumi/pulumi-aws-native#1270; hashicorp/terraform-provider-awscc#1466
    evidence: seen
  - paths: [/ImageTagMutability, /ImageScanningConfiguration]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::ECS::Cluster:
  - paths: [/ClusterSettings]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::ECS::Service:
  - paths: [/DesiredCount]
    when: [{ path: /SchedulingStrategy, is: DAEMON }]
    then: { reject: { message: "The daemon scheduling strategy does not support a desired count for services" } }
    source: go-to-k/cdk-real-drift#1740
    evidence: seen

AWS::ElastiCache::User:
  - paths: [/Passwords]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ElasticBeanstalk::Environment:
  - paths: [/OptionSettings]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ElasticLoadBalancingV2::Listener:
  # Seen through CloudFormation.
  - paths: [/SslPolicy]
    when: [{ path: /Protocol, is: [HTTPS, TLS] }]
    then: keep
    source: go-to-k/cdkd, src/provisioning/providers/elbv2-provider.ts
    evidence: inferred

AWS::ElasticLoadBalancingV2::ListenerRule:
  - paths: [/Conditions/*/Values]
    then: { derive: /PathPatternConfig/Values }
    source: go-to-k/cdkd#6663
    evidence: seen
  - paths: [/Conditions/*/PathPatternConfig]
    siblings: [{ path: /Field, is: path-pattern }]
    then: { derive: { Values: /Values } }
    source: go-to-k/cdkd#6663
    evidence: inferred
  - paths: [/Conditions/*/Values]
    matching: ^(?!\[\]$)
    siblings: [{ path: /PathPatternConfig, present: true }]
    then: { reject: { message: "You cannot provide both Values and 'PathPatternConfig'" } }
    source: go-to-k/cdkd#6663
    evidence: seen
  - paths: [/Conditions/*/Values]
    then: { derive: /HostHeaderConfig/Values }
    source: go-to-k/cdkd#6663
    evidence: seen
  - paths: [/Conditions/*/HostHeaderConfig]
    siblings: [{ path: /Field, is: host-header }]
    then: { derive: { Values: /Values } }
    source: go-to-k/cdkd#6663
    evidence: inferred
  - paths: [/Conditions/*/Values]
    matching: ^(?!\[\]$)
    siblings: [{ path: /HostHeaderConfig, present: true }]
    then: { reject: { message: "You cannot provide both Values and 'HostHeaderConfig'" } }
    source: go-to-k/cdkd#6663
    evidence: seen

AWS::ElasticLoadBalancingV2::LoadBalancer:
  - paths: [/Name]
    matching: ^internal-
    then: { reject: { on: create, message: "The load balancer name cannot begin with 'internal-'" } }
    source: Elastic Load Balancing API reference, CreateLoadBalancer
    evidence: inferred

AWS::ElasticLoadBalancingV2::TargetGroup:
  - paths: [/Matcher]
    when: &network-group-with-http-check
      - { path: /Protocol, is: &network-protocols [TCP, TLS, UDP, TCP_UDP, GENEVE] }
      - { path: /HealthCheckProtocol, is: [HTTP, HTTPS] }
    then: { echo: { value: { HttpCode: 200-399 } } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  - paths: [/HealthCheckPath]
    when: *network-group-with-http-check
    then: { echo: { value: / } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  - paths: [/Matcher]
    when: [{ path: /Protocol, is: *network-protocols }, { path: /HealthCheckProtocol, is: TCP }]
    then: { reject: { message: "Health check matchers are not supported for TCP health checks" } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  # Seen through CloudFormation.
  - paths: [/HealthCheckIntervalSeconds, /HealthCheckTimeoutSeconds, /HealthyThresholdCount, /UnhealthyThresholdCount]
    then: keep
    source: go-to-k/cdkd, src/provisioning/providers/elbv2-provider.ts
    evidence: inferred

AWS::FSx::StorageVirtualMachine:
  - paths: [/SvmAdminPassword]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::Glue::Job:
  # Seen on Glue's own API, not through Cloud Control.
  - paths: [/MaxCapacity, /AllocatedCapacity]
    when: [{ path: /WorkerType, present: true }]
    then: { reject: { message: "Please do not set Max Capacity if using Worker Type and Number of Workers." } }
    source: go-to-k/cdk-real-drift#266
    evidence: inferred
  - paths: [/AllocatedCapacity]
    when: [{ path: /MaxCapacity, present: true }]
    then: { reject: { message: "Please set only Allocated Capacity or Max Capacity." } }
    source: go-to-k/cdk-real-drift#1568
    evidence: inferred

AWS::GuardDuty::Detector:
  - paths: [/DataSources]
    when: [{ path: /Features, present: true }]
    then: { reject: { message: "The request failed because both data sources and features were provided. You can provide only one." } }
    source: go-to-k/cdk-real-drift#1752
    evidence: seen

AWS::IAM::Role:
  - paths: [/MaxSessionDuration, /Description]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::ImageBuilder::DistributionConfiguration:
  - paths: [/Distributions/*/AmiDistributionConfiguration/TargetAccountIds]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift#506
    evidence: seen
  - paths: [/Distributions/*/AmiDistributionConfiguration/TargetAccountIds]
    matching: ^\[\]$
    then: { reject: { on: update, message: "The value supplied for parameter 'targetAccountIds' is not valid" } }
    source: go-to-k/cdk-real-drift#506
    evidence: seen

AWS::ImageBuilder::InfrastructureConfiguration:
  - paths: [/ResourceTags]
    then: { echo: { value: {} } }
    source: go-to-k/cdkd#6569
    evidence: seen
  - paths: [/ResourceTags]
    matching: ^\{\}$
    then: { reject: { on: update, message: resourceTags length must satisfy min_items 1 } }
    source: go-to-k/cdkd#6569
    evidence: seen

AWS::Kinesis::Stream:
  - paths: [/RetentionPeriodHours]
    then: keep
    source: *removal-has-no-effect
    evidence: seen

AWS::KinesisAnalyticsV2::Application:
  - paths: [/ApplicationConfiguration, /RunConfiguration]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6821
    evidence: seen
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration]
    when: [{ path: /RuntimeEnvironment, is: [FLINK-1_15, FLINK-1_18, FLINK-1_19, FLINK-1_20] }]
    then: { echo: { value: {} } }
    source: go-to-k/cdkd#6821
    evidence: inferred
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration
      - /ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration
    then: { echo: { value: { ConfigurationType: DEFAULT } } }
    source: &flink-defaults Managed Service for Apache Flink API reference, FlinkApplicationConfiguration
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointInterval]
    siblings: &default-group [{ path: /ConfigurationType, is: DEFAULT }]
    then: { echo: { value: 60000 } }
    source: *flink-defaults
    evidence: inferred
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointingEnabled
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/AutoScalingEnabled
    siblings: *default-group
    then: { echo: { value: true } }
    source: *flink-defaults
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/MinPauseBetweenCheckpoints]
    siblings: *default-group
    then: { echo: { value: 5000 } }
    source: *flink-defaults
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/LogLevel]
    siblings: *default-group
    then: { echo: { value: INFO } }
    source: *flink-defaults
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/MetricsLevel]
    siblings: *default-group
    then: { echo: { value: APPLICATION } }
    source: *flink-defaults
    evidence: inferred
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/Parallelism
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/ParallelismPerKPU
    siblings: *default-group
    then: { echo: { value: 1 } }
    source: *flink-defaults
    evidence: inferred
  # In an update, this was seen only for the checkpoint values. The source gives no message.
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointInterval
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointingEnabled
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/MinPauseBetweenCheckpoints
      - /ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/LogLevel
      - /ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/MetricsLevel
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/AutoScalingEnabled
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/Parallelism
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/ParallelismPerKPU
    siblings: *default-group
    tags-only: false
    then: { reject: { message: Custom values need the configuration type CUSTOM } }
    source: go-to-k/cdkd#6821
    evidence: inferred

AWS::KinesisVideo::SignalingChannel:
  - paths: [/Tags]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift, src/revert/writers.ts
    evidence: seen

AWS::KinesisVideo::Stream:
  - paths: [/Tags]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift, src/revert/writers.ts
    evidence: seen

AWS::KMS::Key:
  - paths: [/RotationPeriodInDays]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms, key/BaseHandlerStd.java
    evidence: inferred

AWS::Lambda::EventInvokeConfig:
  - paths: [/DestinationConfig, /DestinationConfig/OnSuccess, /DestinationConfig/OnFailure]
    then: { echo: { value: {} } }
    source: go-to-k/cdk-real-drift#650
    evidence: seen

AWS::Lambda::EventSourceMapping:
  # The schema allows this empty object, but the handler does not.
  - paths: [/DestinationConfig, /DestinationConfig/OnFailure]
    when: [{ path: /StartingPosition, present: true }]
    then: { echo: { value: {} } }
    source: go-to-k/cdk-real-drift#1611
    evidence: seen
  - paths: [/DestinationConfig/OnFailure]
    matching: ^\{\}$
    then: { reject: { message: "The Destination field is required for an OnFailure configuration" } }
    source: go-to-k/cdk-real-drift#1611
    evidence: seen

AWS::Lambda::Function:
  - paths: [/Code]
    then: { echo: { value: {} } }
    always: true
    source: go-to-k/cdk-real-drift, test corpus
    evidence: seen
  - paths: [/Code]
    then: keep
    always: true
    source: go-to-k/cdk-real-drift#1596
    evidence: seen

AWS::Lightsail::Database:
  - paths: [/MasterUserPassword, /RotateMasterUserPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-lightsail, database/Translator.java
    evidence: inferred

AWS::Logs::Delivery:
  - paths: [/S3SuffixPath]
    matching: ^$
    when: [{ path: /DeliveryDestinationType, is: CWL }]
    then: { reject: { on: update, message: Provided delivery configuration is invalid for the destination type } }
    source: go-to-k/cdkd#6588
    evidence: seen

AWS::MemoryDB::User:
  - paths: [/AccessString, /AuthenticationMode]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-memorydb, user/UpdateHandler.java
    evidence: inferred

AWS::OpenSearchService::Domain:
  - paths: [/AIMLOptions/S3VectorsEngine]
    when: [{ path: /ClusterConfig/InstanceType, is: [t3.small.search, t3.medium.search] }]
    then: { reject: { on: update, message: S3 Vectors Engine features are only supported with Opensearch Optimized instance types } }
    source: go-to-k/cdkd#6676
    evidence: seen
  - paths: [/EngineVersion]
    matching: ^OpenSearch_2
    when: [{ path: /AIMLOptions/ServerlessVectorAcceleration, present: true }]
    then: { reject: { on: update, message: Serverless Vector Acceleration features are supported from OS 3.1 } }
    source: go-to-k/cdkd#6676
    evidence: seen

AWS::Organizations::Account:
  - paths: [/RoleName]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-organizations, account/UpdateHandler.java
    evidence: inferred

AWS::RDS::DBCluster:
  - paths: [/MasterUserPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbcluster/Translator.java
    evidence: inferred
  - paths: [/DeletionProtection, /AutoMinorVersionUpgrade, /CopyTagsToSnapshot]
    then: keep
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbcluster/Translator.java
    evidence: inferred

AWS::RDS::DBInstance:
  - paths: [/UseDefaultProcessorFeatures]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbinstance/Translator.java
    evidence: inferred
  # The handler compares these with its previous model, which lacks them because they are write-only.
  - paths: &restore-sources
      - /DBSnapshotIdentifier
      - /RestoreTime
      - /SourceDBInstanceAutomatedBackupsArn
      - /SourceDBInstanceIdentifier
      - /SourceDbiResourceId
    then: { reject: { on: update, code: NotUpdatable } }
    source: &immutability aws-cloudformation/aws-cloudformation-resource-providers-rds, dbinstance/util/ImmutabilityHelper.java
    evidence: inferred
  - paths: [/UseLatestRestorableTime]
    matching: ^true$
    then: { reject: { on: update, code: NotUpdatable } }
    source: *immutability
    evidence: inferred
  - paths: *restore-sources
    then: keep
    always: true
    source: *immutability
    evidence: inferred
  - paths: [/UseLatestRestorableTime]
    then: keep
    always: true
    source: *immutability
    evidence: inferred
  - paths: [/MasterUserPassword, /TdeCredentialPassword, /AutomaticBackupReplicationKmsKeyId]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbinstance/Translator.java
    evidence: inferred
  - paths: [/DeletionProtection, /PubliclyAccessible, /EnableIAMDatabaseAuthentication]
    then: keep
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbinstance/Translator.java
    evidence: inferred
  - paths: [/AutoMinorVersionUpgrade, /BackupRetentionPeriod, /CACertificateIdentifier, /CopyTagsToSnapshot]
    then: keep
    source: *removal-has-no-effect
    evidence: seen
  - paths: [/EnablePerformanceInsights, /MonitoringInterval, /MultiAZ]
    then: keep
    source: *removal-has-no-effect
    evidence: seen
  - paths: [/Iops]
    when: [{ path: /Engine, is: postgres }, { path: /StorageType, is: gp3 }]
    then: { echo: { value: 3000 } }
    source: pulumi/pulumi-aws-native#968
    evidence: seen
  - paths: [/AllocatedStorage]
    matching: ^[1-3]?\d?\d$
    when: [{ path: /Engine, is: postgres }, { path: /StorageType, is: gp3 }, { path: /Iops, present: true }]
    then: { reject: { message: "You can't specify IOPS or storage throughput for engine postgres and a storage size less than 400." } }
    source: pulumi/pulumi-aws-native#968
    evidence: seen

AWS::Redshift::Cluster:
  - paths: [/MasterUserPassword, /ManageMasterPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift, cluster/Translator.java
    evidence: inferred

AWS::RedshiftServerless::Namespace:
  - paths: [/AdminUserPassword, /ManageAdminPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless, namespace/UpdateHandler.java
    evidence: inferred

AWS::RedshiftServerless::Workgroup:
  - paths: [/RecoveryPointId, /SnapshotArn, /SnapshotName]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless, workgroup/UpdateHandler.java
    evidence: inferred

AWS::Route53Resolver::FirewallDomainList:
  - paths: [/Domains]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::S3::Bucket:
  - paths: [/MetricsConfigurations/*/TagFilters, /IntelligentTieringConfigurations/*/TagFilters]
    then: { echo: { value: [null], beside: Prefix } }
    source: go-to-k/cdk-real-drift#641
    evidence: seen
  - paths: [/ObjectLockEnabled]
    when: [{ path: /ObjectLockConfiguration, absent: true }]
    then: ignore
    source: carina-rs/carina-provider-awscc#419
    evidence: seen

AWS::Scheduler::Schedule:
  # The identifier is only the name, and the handlers look for it in the default group.
  - paths: [/GroupName]
    matching: ^(?!default$)
    then: not-found
    source: go-to-k/cdkd#961
    evidence: seen

AWS::SecretsManager::RotationSchedule:
  - paths: [/RotationRules/AutomaticallyAfterDays]
    when: [{ path: /RotationRules/ScheduleExpression, present: true }]
    then: { reject: { message: You cannot specify both rotation frequency and schedule expression together. } }
    source: go-to-k/cdkd#6497
    evidence: seen

AWS::SecretsManager::Secret:
  - paths: [/SecretString]
    when: [{ path: /GenerateSecretString, absent: true }]
    then: keep
    always: true
    source: Secrets Manager API reference, UpdateSecret
    evidence: inferred
  - paths: [/GenerateSecretString]
    when: [{ path: /SecretString, absent: true }]
    then: keep
    always: true
    source: Secrets Manager API reference, UpdateSecret
    evidence: inferred

AWS::SQS::Queue:
  - paths: [/MaximumMessageSize]
    then: keep
    source: go-to-k/cdk-real-drift#1583
    evidence: seen
  - paths: [/SqsManagedSseEnabled]
    when: [{ path: /KmsMasterKeyId, absent: true }]
    then: keep
    source: go-to-k/cdk-real-drift#1613
    evidence: seen

AWS::SSM::Parameter:
  - paths: [/Name]
    matching: (?i)^/?(aws|ssm)
    then: { reject: { on: create, message: "Parameter name: can't be prefixed with \"aws\" or \"ssm\" (case-insensitive)." } }
    source: Systems Manager API reference, PutParameter
    evidence: inferred

AWS::StepFunctions::StateMachine:
  - paths: [/LoggingConfiguration]
    then: keep
    source: go-to-k/cdk-real-drift#1613
    evidence: seen
  - paths: [/TracingConfiguration]
    then: keep
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions, statemachine/UpdateHandler.java
    evidence: inferred
  - paths: [/DefinitionString]
    then: { echo-json: /Definition }
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions, statemachine/ResourceModelUtils.java
    evidence: inferred
  - paths: [/Definition, /DefinitionS3Location]
    when: [{ path: /DefinitionString, present: true }]
    then: { reject: { message: "Please use one of [DefinitionS3Location], [DefinitionString] or [Definition]" } }
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions, statemachine/DefinitionProcessor.java
    evidence: inferred

AWS::StepFunctions::StateMachineAlias:
  - paths: [/RoutingConfiguration]
    then: { derive: [{ StateMachineVersionArn: /DeploymentPreference/StateMachineVersionArn, Weight: 100 }] }
    always: true
    source: go-to-k/cdkd#6818
    evidence: seen
  - paths: [/DeploymentPreference]
    when: [{ path: /RoutingConfiguration, present: true }]
    then: { reject: { message: "Specify exactly one of 'RoutingConfiguration' or 'DeploymentPreference', not both." } }
    source: go-to-k/cdkd#6818
    evidence: seen
  - paths: [/DeploymentPreference]
    then: keep
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::Synthetics::Canary:
  - paths: [/Code]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::VpcLattice::Rule:
  # forms/VpcLattice.yaml fills in the empty list.
  - paths: [/Match/HttpMatch/HeaderMatches]
    matching: ^\[\]$
    then: { reject: { on: update, message: "headerMatches must not be empty" } }
    source: go-to-k/cdk-real-drift#481
    evidence: seen

AWS::WAFv2::IPSet: &empty-description
  - paths: [/Description]
    then: { echo: { value: "" } }
    source: go-to-k/cdk-real-drift, test corpus
    evidence: seen

AWS::WAFv2::RegexPatternSet: *empty-description

AWS::WAFv2::RuleGroup: *empty-description

AWS::WAFv2::WebACL: *empty-description
