# yaml-language-server: $schema=../../docs/schemas/writes.json
#
# Facts about how handlers treat writes; see docs/dev/stored-state.md.
#
# The entries are model-written. `evidence` is `seen` if the source reports the behavior on AWS, `handler` if it was read
# in the handler's source (`repository@commit module file`), and `inferred` if it follows from other code or documentation.
# Entries without a source are inferred from the services' API behavior.
# crates/lifecycle/build.rs compiles this file, and the provider's tests check every type and property against the metadata.

# Types whose create calls an API that also updates. The provider does not send the create if the name is taken.
overwriting:
  - { type: "AWS::CloudWatch::Alarm", source: "CloudWatch API reference, PutMetricAlarm", evidence: inferred }
  - { type: "AWS::CloudWatch::CompositeAlarm", source: "CloudWatch API reference, PutCompositeAlarm", evidence: inferred }
  - { type: "AWS::CloudWatch::Dashboard", source: "CloudWatch API reference, PutDashboard", evidence: inferred }
  # The create handlers of these have no permission to look for an existing resource.
  - { type: "AWS::Lambda::EventInvokeConfig", source: "Lambda API reference, PutFunctionEventInvokeConfig", evidence: inferred }
  - { type: "AWS::QBusiness::Permission", source: "Q Business API reference, AssociatePermission", evidence: inferred }

# Types of which AWS creates only one at a time under the same parent. The provider queues their creates.
#   within: the CloudFormation name of the input that identifies the parent.
one-at-a-time:
  # This rests on one report, in which Cloud Control failed the second of two creates with InternalFailure.
  - type: AWS::BedrockAgentCore::GatewayTarget
    within: GatewayIdentifier
    source: a public Pulumi program that chains its targets with `dependsOn` for this reason
    evidence: seen
  # Connect refuses two writes to one attribute at once, even in different records. Seen on the service's own API.
  - type: AWS::Connect::DataTableRecord
    within: DataTableArn
    source: tecracer/connectracer@e5315037 docs/resources/connect_data_table_record.md
    evidence: inferred

# Types to which a data access policy must admit the caller. Such a policy takes up to a minute to come into effect, so a
# denied create or update is retried. That the handler does not wait by itself is assumed.
data-access:
  - type: AWS::OpenSearchServerless::Index
    source: https://github.com/awslabs/generative-ai-cdk-constructs/pull/372
    evidence: inferred

# Types whose create fails with a bare InternalFailure until the role of a new parent has come into effect. Such a create
# is retried if it has a `Name`. Add a type only if AWS rejects a second resource of that name under the same parent.
#   within: as in `one-at-a-time`.
crashes-under-new-parent:
  - type: AWS::BedrockAgentCore::GatewayTarget
    within: GatewayIdentifier
    source: https://github.com/go-to-k/cdkd/issues/9025
    evidence: seen

# Types whose resource stays broken after a failed create, although a read returns it with its inputs and no status.
# The next update fails and advises a replacement. A type whose read has a failed status needs no row.
irreparable:
  # The read handler returns a failed gateway like any other, until AWS removes it about an hour later.
  - type: AWS::EC2::NatGateway
    source: aws/aws-cdk#16869
    evidence: seen

# Top-level outputs that are named like the resource's status, but describe something else. After a failed write, a failed
# value in them does not affect the next update. Names that start with `Last` or `Latest` need no entry.
unrelated-statuses:
  AWS::APIPortal::Portal: [publishStatus]
  AWS::BackupExternal::ResourceProvider: [agentComplianceStatus, agentUpgradeStatus]
  AWS::Invoicing::ProcurementPortalPreference: [einvoiceDeliveryPreferenceStatus, purchaseOrderRetrievalPreferenceStatus]
  AWS::IoT::SoftwarePackageVersion: [sbomValidationStatus]
  AWS::Macie::Member: [relationshipStatus]
  AWS::MemoryDB::Cluster: [parameterGroupStatus]
  AWS::ODB::AutonomousDatabase: [dataSafeStatus, databaseManagementStatus, operationsInsightsStatus]
  AWS::RDS::DBInstance: [storageOperationStatus]
  AWS::RTBFabric::ResponderGateway: [certificateAssociationStatus]
  AWS::Redshift::EndpointAuthorization: [clusterStatus]
  AWS::SecurityAgent::TargetDomain: [verificationStatus]
  AWS::SecurityHub::Connector: [connectorStatus]
  AWS::SecurityHub::ConnectorV2: [connectorStatus]

# Numbers, booleans and enums for which AWS stores another value than it was given, by SDK name at any depth.
# For any other such property, another value after a write is reported as ignored.
adjusted:
  # A rule for all protocols has no ports and reads as -1.
  AWS::EC2::SecurityGroup: [fromPort, toPort]

# Numbers that AWS returns as -1 where they have no meaning, by SDK name. Any other value is still reported.
inapplicable:
  # A rule for all protocols, which programs for the `aws` package give the ports 0.
  AWS::EC2::SecurityGroupEgress: [fromPort, toPort]
  AWS::EC2::SecurityGroupIngress: [fromPort, toPort]

# Top-level properties to whose lists or maps AWS adds entries of its own, as recorded reads or the emulator's data show.
# After an import, a program that omits such entries does not remove them.
extended:
  AWS::Cognito::UserPool: [schema]
  AWS::Cognito::UserPoolIdentityProvider: [providerDetails]
  AWS::Cognito::UserPoolUser: [userAttributes]
  AWS::EC2::Instance: [blockDeviceMappings, volumes]
  AWS::EC2::VPNConnection: [vpnTunnelOptionsSpecifications]
  AWS::ElasticBeanstalk::ConfigurationTemplate: [optionSettings]
  AWS::ElasticLoadBalancingV2::Listener: [listenerAttributes]
  AWS::ElasticLoadBalancingV2::LoadBalancer: [loadBalancerAttributes]
  AWS::ElasticLoadBalancingV2::TargetGroup: [targetGroupAttributes]
  AWS::KinesisFirehose::DeliveryStream: [extendedS3DestinationConfiguration]

# The `extended` lists to which only AWS can add a key. A key that a read has for the first time is not drift.
attributes:
  AWS::ElasticLoadBalancingV2::Listener: [listenerAttributes]
  AWS::ElasticLoadBalancingV2::LoadBalancer: [loadBalancerAttributes]
  AWS::ElasticLoadBalancingV2::TargetGroup: [targetGroupAttributes]

# The `extended` lists in which an entry may be someone's volume or grant a role. One that outlasts its removal stays drift,
# even in the first update after a switch from the Go provider.
extended-by-users:
  AWS::Cognito::UserPoolUser: [userAttributes]
  AWS::EC2::Instance: [blockDeviceMappings, volumes]

# Two properties of one object, by SDK name, of which a read has both if a write had one. An update may drop such a copy
# without a warning. A value that merely equals an unlisted sibling may be someone's setting.
#   filled: the values that AWS adds to the copy, other than empty ones, false and zero.
copies:
  # The only target group gets the weight 1.
  - { type: "AWS::ElasticLoadBalancingV2::Listener", names: [targetGroupArn, forwardConfig], filled: ["1"] }
  - { type: "AWS::ElasticLoadBalancingV2::ListenerRule", names: [targetGroupArn, forwardConfig], filled: ["1"] }
  - { type: "AWS::ElasticLoadBalancingV2::ListenerRule", names: [values, hostHeaderConfig] }
  - { type: "AWS::ElasticLoadBalancingV2::ListenerRule", names: [values, pathPatternConfig] }

# Inputs of any of AWS's types, by SDK name at any depth, that the schemas leave untyped although they are maps or
# structures in which null is invalid. Programs rely on a null there being dropped.
not-documents:
  [
    additionalInfo, additionalParams, airflowConfigurationOptions, arguments, athenaProperties, attributes,
    backupOptions, cognitoEvents, connectionProperties, costFilters, customerMetadataProperties, defaultArguments,
    defaultRunProperties, environment, instanceAttributes, nonOverridableArguments, parameterNameValues,
    parameterValues, parameters, plannedBudgetLimits, principalTags, pythonProperties, requestModels, responseModels,
    responseParameters, responseTemplates, routeSettings, sparkProperties, stageVariables, statement,
    supportedLoginProviders, tags, taskParameters,
  ]

# Top-level write-only inputs whose content a read returns under another name. While `input` has a secret, all of `output`
# is secret.
echoes:
  - type: AWS::Bedrock::Flow
    input: definitionString
    output: definition
    source: the type's resource schema
    evidence: inferred
  - type: AWS::Bedrock::Flow
    input: definitionSubstitutions
    output: definition
    source: the type's resource schema
    evidence: inferred
  - type: AWS::ECS::ExpressGatewayService
    input: primaryContainer
    output: activeConfigurations
    source: the type's resource schema
    evidence: inferred
  - type: AWS::StepFunctions::StateMachine
    input: definition
    output: definitionString
    source: "aws-cloudformation/cloudformation-coverage-roadmap#2562, go-to-k/cdk-real-drift#712"
    evidence: seen
  - type: AWS::StepFunctions::StateMachine
    input: definitionSubstitutions
    output: definitionString
    source: "aws-cloudformation/cloudformation-coverage-roadmap#2562, go-to-k/cdk-real-drift#712"
    evidence: seen

# Write-only inputs that only a delete handler uses. Cloud Control passes that handler the identifier alone, so it behaves
# as with the value `assumed`. Any other value gets a warning with `advice`.
#   snapshot: the input asks for a final snapshot. While it is set, even `pulumi destroy` needs consent.
delete-only:
  - type: AWS::AppConfig::ConfigurationProfile
    property: deletionProtectionCheck
    assumed: "ACCOUNT_DEFAULT"
    advice: the account's deletion protection setting applies
    source: the type's resource schema
    evidence: inferred
  - type: AWS::AppConfig::Environment
    property: deletionProtectionCheck
    assumed: "ACCOUNT_DEFAULT"
    advice: the account's deletion protection setting applies
    source: the type's resource schema
    evidence: inferred
  - type: AWS::Athena::WorkGroup
    property: recursiveDeleteOption
    assumed: "false"
    advice: delete the workgroup's queries first
    source: aws-cloudformation/aws-cloudformation-resource-providers-athena@cfe14963 workgroup DeleteHandler.java
    evidence: handler
  - type: AWS::Bedrock::Agent
    property: skipResourceInUseCheckOnDelete
    assumed: "false"
    advice: delete the agent's aliases first
    source: the type's resource schema
    evidence: inferred
  - type: AWS::Bedrock::AutomatedReasoningPolicy
    property: forceDelete
    assumed: "false"
    advice: delete the policy's versions and test cases first
    source: the type's resource schema
    evidence: inferred
  - type: AWS::CodeBuild::ReportGroup
    property: deleteReports
    assumed: "false"
    advice: delete the group's reports first
    source: the type's resource schema
    evidence: inferred
  # The provider implements this one itself, except for an extension resource.
  - type: AWS::ECR::Repository
    property: emptyOnDelete
    assumed: "false"
    advice: delete the images first, for example with `aws ecr batch-delete-image`
    source: "pulumi/pulumi-aws-native#1270, hashicorp/terraform-provider-awscc#1466; aws-cloudformation/aws-cloudformation-resource-providers-ecr@6f18348c aws-ecr-repository Translator.java"
    evidence: seen
  - type: AWS::EKS::Addon
    property: preserveOnDelete
    assumed: "false"
    advice: to keep the software in the cluster, use `retainOnDelete` and `aws eks delete-addon --preserve`
    source: the type's resource schema
    evidence: inferred
  - type: AWS::ElastiCache::ServerlessCache
    property: finalSnapshotName
    snapshot: true
    advice: take a snapshot yourself first
    source: the type's resource schema
    evidence: inferred
  - type: AWS::FMS::Policy
    property: deleteAllPolicyResources
    assumed: "false"
    advice: delete what the policy created yourself
    source: aws-cloudformation/aws-cloudformation-resource-providers-fms@9cba2044 aws-fms-policy DeleteHandler.java
    evidence: handler
  - type: AWS::GameLift::GameServerGroup
    property: deleteOption
    assumed: "SAFE_DELETE"
    advice: use `aws gamelift delete-game-server-group` for another option
    source: the type's resource schema
    evidence: inferred
  - type: AWS::ImageBuilder::Image
    property: deletionSettings
    advice: delete the image's AMIs and snapshots yourself
    source: the type's resource schema
    evidence: inferred
  - type: AWS::KMS::Key
    property: pendingWindowInDays
    assumed: "30"
    advice: the waiting period is 30 days
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms@f2d71685 common KeyTranslator.java
    evidence: handler
  - type: AWS::KMS::ReplicaKey
    property: pendingWindowInDays
    assumed: "30"
    advice: the waiting period is 30 days
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms@f2d71685 common KeyTranslator.java
    evidence: handler
  - type: AWS::Location::APIKey
    property: forceDelete
    assumed: "false"
    advice: use `aws location delete-key --force-delete`
    source: the type's resource schema
    evidence: inferred
  - type: AWS::MemoryDB::Cluster
    property: finalSnapshotName
    snapshot: true
    advice: take a snapshot yourself first
    source: aws-cloudformation/aws-cloudformation-resource-providers-memorydb@7fd50380 aws-memorydb-cluster Translator.java
    evidence: handler
  - type: AWS::NetworkFirewall::Firewall
    property: deleteAssociatedNatGateways
    assumed: "true"
    advice: to keep the gateways, use `retainOnDelete` and the service's own API
    source: the type's resource schema
    evidence: inferred
  - type: AWS::ODB::OdbNetwork
    property: deleteAssociatedResources
    assumed: "false"
    advice: delete the associated resources yourself
    source: the type's resource schema
    evidence: inferred
  - type: AWS::RDS::DBCluster
    property: deleteAutomatedBackups
    assumed: "true"
    advice: the automated backups are deleted too, and only the final and manual snapshots stay
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbcluster Translator.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    property: deleteAutomatedBackups
    assumed: "true"
    advice: the automated backups are deleted too, and only the final and manual snapshots stay
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance Translator.java
    evidence: handler
  - type: AWS::Redshift::EndpointAuthorization
    property: force
    assumed: "false"
    advice: delete the managed endpoints first
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift@06507148 aws-redshift-endpointauthorization Translator.java
    evidence: handler
  - type: AWS::RedshiftServerless::Namespace
    property: finalSnapshotName
    snapshot: true
    advice: take a snapshot yourself first
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless@3835983a aws-redshiftserverless-namespace Translator.java
    evidence: handler
  - type: AWS::Synthetics::Canary
    property: deleteLambdaResourcesOnCanaryDeletion
    assumed: "true"
    advice: the canary's function is deleted too, unless `provisionedResourceCleanup` is `OFF`
    source: https://github.com/go-to-k/cdkd/issues/7515
    evidence: seen

# Inputs that are needed to find the resource but are not part of its identifier. With another value than `assumed`,
# the create succeeds, and every read and delete answers NotFound.
unreadable:
  - type: AWS::Scheduler::Schedule
    property: groupName
    assumed: "default"
    advice: use the default group, or `aws:scheduler:Schedule` of the `aws` package
    source: "go-to-k/cdkd#961"
    evidence: seen

# Handler faults that the provider does not work around. `note` is added to the input's description, and says what to do.
# `evidence` is that of the fault.
pitfalls:
  - type: AWS::AmazonMQ::Broker
    property: users
    note: >-
      **An edit of any input but `tags` can reboot the broker**, because the update sends `users`, `configuration` and
      `engineVersion` again, even under `ignoreChanges`. So can a new tag after a failed update, or if the broker has
      another write-only input.
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::Athena::WorkGroup
    property: workGroupConfiguration
    note: AWS rejects the removal of `engineVersion`. Set its `selectedEngineVersion` to `AUTO` instead.
    source: "go-to-k/cdkd#6561"
    evidence: seen
  - type: AWS::Batch::ComputeEnvironment
    property: replaceComputeEnvironment
    note: >-
      **Set this to `false`** to change instance settings such as `instanceTypes` in place. AWS still rejects such a change
      on Fargate and with the default allocation strategy, `BEST_FIT`.
    source: "go-to-k/cdkd#7098"
    evidence: seen
  - type: AWS::Bedrock::AgentAlias
    property: description
    note: >-
      An update keeps the alias on its version of the agent, also after a new description. To release a new version, omit
      `routingConfiguration`, set the resource option `replaceOnChanges: [description]`, and change this input. The alias
      then gets a new id.
    source: https://github.com/aws-ia/terraform-aws-bedrock/issues/105
    evidence: seen
  - type: AWS::Bedrock::DataSource
    property: dataDeletionPolicy
    note: >-
      With `DELETE`, a delete can fail with "Unable to delete data from vector store". Set `RETAIN`, run `pulumi up`, and
      delete again. The vectors then stay. A managed knowledge base does not accept `RETAIN`.
    source: https://github.com/ekristen/aws-nuke/issues/431; Agents for Amazon Bedrock API reference, CreateDataSource
    evidence: seen
  - type: AWS::BedrockAgentCore::RuntimeEndpoint
    property: agentRuntimeVersion
    note: >-
      Without this input, the endpoint stays on the version that the runtime had when the endpoint was created. To follow
      each edit, set it to the runtime's output of the same name.
    source: https://github.com/aws-ia/terraform-aws-agentcore/pull/31
    evidence: seen
  - type: AWS::Config::ConfigRule
    property: inputParameters
    note: >-
      **Write numbers as strings**, such as `"30"`. AWS rejects a number with a misleading error about blank spaces.
    source: "go-to-k/cdk-real-drift#389"
    evidence: seen
  - type: AWS::Detective::Graph
    property: autoEnableMembers
    note: >-
      **Cloud Control cannot read or update a graph in an account outside an organization**, whatever this input is. Use
      `aws:detective:Graph` of the classic provider there.
    source: https://github.com/go-to-k/cdkd/issues/8999
    evidence: seen
  - type: AWS::DynamoDB::GlobalTable
    property: globalSecondaryIndexes
    note: AWS rejects a new key schema or projection for an existing index. Add an index with another name instead.
    source: "go-to-k/cdkd#7083"
    evidence: seen
  - type: AWS::EC2::IPAMPoolCidr
    property: cidr
    note: >-
      For about 20 minutes after the delete of a VPC that used the range, its own delete fails with "The CIDR has one or
      more allocations". Wait, and delete again.
    source: https://github.com/go-to-k/cdkd/issues/5975
    evidence: seen
  - type: AWS::EC2::NetworkInterface
    property: privateIpAddresses
    note: An update ignores a new secondary address. Add it with `aws ec2 assign-private-ip-addresses` too.
    source: "go-to-k/cdkd#7099"
    evidence: seen
  - type: AWS::EC2::TrafficMirrorSession
    property: networkInterfaceId
    note: An update ignores a new interface. List this input in `replaceOnChanges`.
    source: "go-to-k/cdkd#7083"
    evidence: seen
  - type: AWS::EC2::VPNConnection
    property: vpnTunnelOptionsSpecifications
    note: >-
      With a `preSharedKey`, **an edit of any input but `tags` modifies each tunnel**, which takes about seven minutes,
      because the update sends this list again, even under `ignoreChanges`. So can a new tag after a failed update.
    source: https://github.com/go-to-k/cdkd/issues/6788
    evidence: seen
  - type: AWS::EKS::Cluster
    property: kubernetesNetworkConfig
    note: >-
      AWS ignores a change of `elasticLoadBalancing.enabled` alone. Give `computeConfig.enabled` and
      `storageConfig.blockStorage.enabled` the same value in that update.
    source: "go-to-k/cdkd#7099"
    evidence: seen
  - type: AWS::ElasticBeanstalk::Application
    property: description
    note: AWS can apply a change and then fail the update with an error about `ServiceRole`. Run `pulumi up` again.
    source: "go-to-k/cdk-real-drift#600"
    evidence: seen
  - type: AWS::ElasticLoadBalancingV2::Listener
    property: listenerAttributes
    note: An attribute that you remove keeps its last value in AWS. Set it to its default instead.
    source: https://github.com/go-to-k/cdkd/issues/4679
    evidence: seen
  - type: AWS::GlobalAccelerator::CrossAccountAttachment
    property: tags
    note: >-
      A read returns no tags, and a tag that you remove stays in AWS. Remove it with
      `aws globalaccelerator untag-resource` too.
    source: https://github.com/go-to-k/cdkd/issues/8876
    evidence: seen
  - type: AWS::IAM::OIDCProvider
    property: thumbprintList
    note: AWS rejects the removal of this input with "Member must not be null". Once you have set it, keep it.
    source: https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/2092
    evidence: seen
  - type: AWS::KinesisAnalyticsV2::Application
    property: applicationConfiguration
    note: >-
      **An edit of any input but `tags` can restart a running application**, because the update sends `runConfiguration`
      and the write-only parts of this input again, even under `ignoreChanges`. So can a new tag after a failed update.
    source: https://github.com/go-to-k/cdkd/issues/6821
    evidence: seen
  - type: AWS::KinesisFirehose::DeliveryStream
    property: mskSourceConfiguration
    note: Write `readFromTimestamp` in **milliseconds** since 1970. AWS rejects a date, and takes seconds for a time in January 1970.
    source: https://github.com/go-to-k/cdkd/issues/5636
    evidence: seen
  - type: AWS::LakeFormation::Resource
    property: useServiceLinkedRole
    note: >-
      AWS rejects a move from the service-linked role to your own. List this input in `replaceOnChanges`, which deletes
      the old registration first; grants on the location stay.
    source: "go-to-k/cdkd#7121"
    evidence: seen
  - type: AWS::MemoryDB::ParameterGroup
    property: parameters
    note: >-
      **AWS ignores the parameters when it creates the group**, and applies them only in an update. After a create or a
      replacement, change a tag and run `pulumi up` again.
    source: "go-to-k/cdk-real-drift#620"
    evidence: seen
  - type: AWS::Pipes::Pipe
    property: sourceParameters
    note: >-
      Cloud Control cannot change these settings for a stream or broker source. Use `aws:pipes:Pipe` of the classic provider
      if they must change without a replacement.
    source: "go-to-k/cdkd#4423"
    evidence: seen
  - type: AWS::RDS::DBCluster
    property: engineVersion
    note: >-
      While automatic minor upgrades are on, **give only the major version**, such as `"16"`, or list this input in
      `ignoreChanges`. Otherwise a refresh after an upgrade plans a downgrade, which AWS rejects.
    source: RDS API reference, ModifyDBCluster
    evidence: inferred
  - type: AWS::RDS::DBInstance
    property: allocatedStorage
    note: >-
      If you set `maxAllocatedStorage`, **list this input in `ignoreChanges`**. Otherwise a refresh after the storage has
      grown plans a reduction, which AWS rejects.
    source: RDS API reference, ModifyDBInstance
    evidence: inferred
  - type: AWS::RDS::DBInstance
    property: engineVersion
    note: >-
      While automatic minor upgrades are on, **give only the major version**, such as `"16"`, or list this input in
      `ignoreChanges`. Otherwise a refresh after an upgrade plans a downgrade, which AWS rejects.
    source: RDS API reference, ModifyDBInstance
    evidence: inferred
  - type: AWS::RDS::DBProxyTargetGroup
    property: dbProxyName
    note: >-
      **Cloud Control can neither read nor delete this resource.** Use `aws:rds:ProxyDefaultTargetGroup` and
      `aws:rds:ProxyTarget` of the classic provider instead.
    source: https://github.com/go-to-k/cdkd/issues/4087
    evidence: seen
  - type: AWS::RedshiftServerless::Namespace
    property: adminUserPassword
    note: A new password works about two minutes after the update. Wait for that before the next update, which can otherwise time out.
    source: "go-to-k/cdkd#6824"
    evidence: seen
  - type: AWS::SNS::Subscription
    property: filterPolicyScope
    note: AWS rejects the removal of this input. Set it to the default, `MessageAttributes`, instead.
    source: "go-to-k/cdk-real-drift#630"
    evidence: seen
  - type: AWS::ServiceCatalog::TagOption
    property: active
    note: AWS rejects the removal of this input. Set it to the default, `true`, instead.
    source: "go-to-k/cdk-real-drift#1630"
    evidence: seen
  - type: AWS::Wisdom::MessageTemplate
    property: messageTemplateAttachments
    note: >-
      Every update uploads the attachments again, and fails on a name that is in use after it has applied the other
      changes. Give each attachment a new `attachmentName` in the same edit.
    source: https://github.com/go-to-k/cdkd/issues/8140
    evidence: seen

# Types that copy another resource when they are created. The description advises `replacementTrigger` if AWS assigns the
# id, and `advice`. Types whose name ends in Snapshot or Backup need no row.
captures:
  - { type: "AWS::ApiGateway::Deployment", of: the REST API }
  - { type: "AWS::ApiGateway::DocumentationVersion", of: the documentation, advice: change `documentationVersion` }
  - { type: "AWS::ApiGatewayV2::Deployment", of: the API, advice: use a stage with `autoDeploy` }
  - { type: "AWS::Bedrock::AutomatedReasoningPolicyVersion", of: the policy, advice: set `lastUpdatedDefinitionHash` to the policy's `definitionHash` }
  - { type: "AWS::Bedrock::FlowVersion", of: the flow, advice: change `description` }
  - { type: "AWS::Bedrock::GuardrailVersion", of: the guardrail, advice: change `description` }
  - { type: "AWS::Bedrock::PromptVersion", of: the prompt, advice: change `description` }
  - { type: "AWS::CloudFormation::HookVersion", of: the package, advice: change `schemaHandlerPackage` }
  - { type: "AWS::CloudFormation::ModuleVersion", of: the package, advice: change `modulePackage` }
  - { type: "AWS::CloudFormation::ResourceVersion", of: the package, advice: change `schemaHandlerPackage` }
  - { type: "AWS::Connect::ContactFlowModuleVersion", of: the module, advice: change `description` }
  - { type: "AWS::Connect::ContactFlowVersion", of: the flow, advice: change `description` }
  - { type: "AWS::Connect::ViewVersion", of: the view, advice: set `viewContentSha256` to the view's output of that name }
  - { type: "AWS::GameLift::Build", of: the object in S3, advice: change `storageLocation` }
  - { type: "AWS::Lambda::LayerVersion", of: the object in S3, advice: change `content` to a new key or version }
  - { type: "AWS::Lambda::Version", of: the function's code and configuration, advice: "set `codeSha256` to the code's hash, which covers only the code" }
  - { type: "AWS::Lex::BotVersion", of: the bot }
  - { type: "AWS::RoboMaker::RobotApplicationVersion", of: the application }
  - { type: "AWS::RoboMaker::SimulationApplicationVersion", of: the application }
  - { type: "AWS::SageMaker::ImageVersion", of: the container image, advice: change `baseImage` }
  - { type: "AWS::StepFunctions::StateMachineVersion", of: the state machine, advice: set `stateMachineRevisionId` to the state machine's output of that name }
  - { type: "AWS::Wisdom::AIAgentVersion", of: the agent, advice: set `modifiedTimeSeconds` to the agent's output of that name }
  - { type: "AWS::Wisdom::AIGuardrailVersion", of: the guardrail, advice: set `modifiedTimeSeconds` to the guardrail's output of that name }
  - { type: "AWS::Wisdom::AIPromptVersion", of: the prompt, advice: set `modifiedTimeSeconds` to the prompt's output of that name }
  - { type: "AWS::Wisdom::MessageTemplateVersion", of: the template }

# What a delete leaves behind, or does not where users expect it to. `effect` follows "A delete" in the description,
# and is part of Check's error for an input such as `skipFinalSnapshot`.
# CloudFormation's default says nothing about a snapshot, because Cloud Control passes the handler no policy at all.
deletes:
  - type: AWS::ApplicationAutoScaling::ScalableTarget
    effect: also deletes the target's scaling policies
    source: https://github.com/go-to-k/cdkd/issues/4706
    evidence: seen
  - type: AWS::Scheduler::ScheduleGroup
    effect: also deletes every schedule in the group
    source: https://github.com/go-to-k/cdkd/issues/6374
    evidence: seen
  - type: AWS::Bedrock::DataSource
    effect: also removes its vectors from the vector store if `dataDeletionPolicy` is `DELETE`, which is the default
    source: Agents for Amazon Bedrock API reference, CreateDataSource
    evidence: inferred
  - type: AWS::BedrockAgentCore::Harness
    effect: also deletes the memory that the harness manages, which it has by default
    source: AgentCore Control API reference, DeleteHarness
    evidence: inferred
  - type: AWS::Connect::DataTableAttribute
    effect: also removes the attribute's values from every record
    source: Amazon Connect API reference, DeleteDataTableAttribute
    evidence: inferred
  - type: AWS::Lambda::WebFunction
    effect: also removes all revisions and endpoints of the function
    source: Lambda Web API reference, DeleteWebFunction
    evidence: inferred
  - type: AWS::ACMPCA::CertificateAuthority
    effect: leaves the authority restorable for 30 days
    source: aws-cloudformation/aws-cloudformation-resource-providers-acmpca@c1fa1fca aws-acmpca-certificateauthority AcmPcaClient.java
    evidence: handler
  - type: AWS::Batch::JobDefinition
    effect: only deregisters the revision, which AWS keeps for 180 days
    source: Batch API reference, DeregisterJobDefinition
    evidence: inferred
  - type: AWS::CloudFormation::StackSet
    effect: does not remove the stack instances, and AWS deletes only an empty stack set; run `aws cloudformation delete-stack-instances` first
    source: https://github.com/go-to-k/cdkd/issues/9771
    evidence: inferred
  - type: AWS::CloudTrail::EventDataStore
    effect: leaves the store pending deletion for seven days
    source: CloudTrail API reference, DeleteEventDataStore
    evidence: inferred
  - type: AWS::DocDB::DBCluster
    effect: takes no final snapshot, and also deletes the secret of a managed password
    source: https://github.com/go-to-k/cdkd/issues/8543
    evidence: seen
  - type: AWS::EC2::Volume
    effect: sometimes leaves a snapshot, which is not in the state, and can then take over 15 minutes; do not rely on one
    source: https://github.com/go-to-k/cdkd/issues/3455
    evidence: seen
  - type: AWS::ECR::ReplicationConfiguration
    effect: leaves the replicated repositories and their images in each destination
    source: https://github.com/go-to-k/cdkd/issues/8546
    evidence: seen
  - type: AWS::ECS::TaskDefinition
    effect: only deregisters the revision, which stays as `INACTIVE`
    source: ECS API reference, DeregisterTaskDefinition
    evidence: inferred
  - type: AWS::EFS::FileSystem
    effect: leaves a file system that its replication created, which is not in the state, and which is billed until you delete it
    source: https://github.com/go-to-k/cdkd/issues/8546
    evidence: seen
  - type: AWS::ElastiCache::CacheCluster
    effect: takes no final snapshot
    source: https://github.com/go-to-k/cdkd/issues/4029
    evidence: seen
  - type: AWS::IAM::VirtualMFADevice
    effect: does not deactivate the device, and AWS deletes only an unassigned one; run `aws iam deactivate-mfa-device` first
    source: https://github.com/go-to-k/cdkd/issues/8172
    evidence: seen
  - type: AWS::KMS::Key
    effect: leaves the key unusable and pending deletion for 30 days
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms@f2d71685 common KeyTranslator.java
    evidence: handler
  - type: AWS::KMS::ReplicaKey
    effect: leaves the key unusable and pending deletion for 30 days
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms@f2d71685 common KeyTranslator.java
    evidence: handler
  - type: AWS::Lightsail::Database
    effect: takes no final snapshot
    source: aws-cloudformation/aws-cloudformation-resource-providers-lightsail@1f83e5a8 aws-lightsail-database Translator.java
    evidence: handler
  - type: AWS::Logs::Integration
    effect: leaves the OpenSearch Serverless collection with its policies and its data source, and the collection is billed until you delete it
    source: https://github.com/go-to-k/cdkd/issues/8232
    evidence: seen
  - type: AWS::Neptune::DBCluster
    effect: always takes a final snapshot, which is not in the state, and which is billed until you delete it
    source: https://github.com/go-to-k/cdkd/issues/4029
    evidence: seen
  - type: AWS::Organizations::Account
    effect: closes the account, although CloudFormation retains it by default
    source: aws-cloudformation/aws-cloudformation-resource-providers-organizations@e9c0335e aws-organizations-account DeleteHandler.java
    evidence: handler
  - type: AWS::PaymentCryptography::Key
    effect: leaves the key unusable and pending deletion for a waiting period
    source: Payment Cryptography API reference, DeleteKey
    evidence: inferred
  - type: AWS::RDS::DBCluster
    effect: always takes a final snapshot, which is not in the state, and which is billed and counts against a quota until you delete it
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbcluster DeleteHandler.java
    evidence: handler
  - type: AWS::RDS::DBInstance
    effect: always takes a final snapshot, except of a read replica or a cluster's instance; the snapshot is not in the state, and is billed and counts against a quota until you delete it
    source: "radius-project/samples#938; aws-cloudformation/aws-cloudformation-resource-providers-rds@5a410e84 aws-rds-dbinstance DeleteHandler.java"
    evidence: seen
  - type: AWS::Redshift::Cluster
    effect: takes no final snapshot
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift@06507148 aws-redshift-cluster Translator.java
    evidence: handler
  - type: AWS::SES::MailManagerArchive
    effect: leaves the archive inaccessible and pending deletion for 30 days
    source: Mail Manager API reference, DeleteArchive
    evidence: inferred
  - type: AWS::SageMaker::Domain
    effect: leaves the EFS file system with the home directories, which is billed until you delete it, and two security groups for NFS
    source: https://github.com/go-to-k/cdkd/issues/7126
    evidence: seen
  - type: AWS::SageMaker::ProcessingJob
    effect: only stops the job and removes its tags
    source: the type's documentation
    evidence: inferred
  - type: AWS::SecretsManager::Secret
    effect: is permanent, with no recovery window
    source: CloudFormation User Guide, DeletionPolicy attribute
    evidence: inferred
  - type: AWS::Signer::SigningProfile
    effect: only cancels the profile, which stays listed
    source: Signer API reference, CancelSigningProfile
    evidence: inferred
  - type: AWS::Synthetics::Canary
    effect: leaves the Lambda layer versions of the canary's earlier code
    source: https://github.com/go-to-k/cdkd/issues/8232
    evidence: seen
