# yaml-language-server: $schema=../../docs/schemas/shared-lists.json
#
# Lists that other resources or services also fill; see docs/decisions/0026-shared-lists-keep-foreign-entries.md.
# The program owns only the entries that it listed. A missing row loses a resource, and a needless one keeps an entry that
# was added by hand out of the plan. So a row needs another CloudFormation type or a service that fills the list.
#
# Paths use CloudFormation names, `/` between them and `*` for a list element.
#   key:           the paths that identify an entry. Without it, the entries are strings. Numbers, address ranges and URLs
#                  are compared in the form that AWS returns.
#   caseless:      the paths whose letter case does not count; `.` is the entry itself.
#   filled-in:     a further part of the key, which AWS supplies if the program omits it.
#   alias:         a path that the program may set instead of `filled-in`.
#   ip-permission: protocol numbers equal their names, and only TCP, UDP and ICMP have ports.
#   default:       the entries that AWS creates itself. They go when the program first sets the list.
#   secret:        the properties that are marked as secret in a foreign entry, because its own resource may have them so.
#                  The ranges of all addresses stay readable.
#   filled-by:     the CloudFormation types that add entries, directly or through their service.
#   separate:      one of those types whose properties are the entry, and its property with the id of the list's resource.
#                  Its delete is skipped if the program lists the same entry inline.
#
# `evidence` is `seen` if the source reports that a read returns foreign entries, and `inferred` otherwise. The rows are
# model-written, from a search of all schemas for types whose properties, name or permissions match another type's list.
# "Recording" refers to the reads that go-to-k/cdk-real-drift recorded, and "classify.ts" to its src/diff/classify.ts.
# crates/lifecycle/build.rs compiles this file, and the provider's tests check every type and path against the metadata.

- type: AWS::AccessAnalyzer::Analyzer
  path: ArchiveRules
  key: [RuleName]
  filled-by: [AWS::AccessAnalyzer::ArchiveRule]
  source: the resource schemas
  evidence: inferred
- type: AWS::AutoScaling::AutoScalingGroup
  path: LifecycleHookSpecificationList
  key: [LifecycleHookName]
  secret: [NotificationMetadata]
  filled-by: [AWS::AutoScaling::LifecycleHook]
  separate: [AWS::AutoScaling::LifecycleHook, AutoScalingGroupName]
  source: classify.ts
  evidence: seen
- type: AWS::EC2::IPAMPool
  path: ProvisionedCidrs
  key: [Cidr]
  filled-by: [AWS::EC2::IPAMPoolCidr]
  source: the resource schemas
  evidence: inferred
# Both lists also show the image's root volume.
- type: AWS::EC2::Instance
  path: BlockDeviceMappings
  key: [DeviceName]
  filled-by: [AWS::EC2::VolumeAttachment]
  source: recording EC2.Instance.HuntM5
  evidence: seen
- type: AWS::EC2::Instance
  path: Volumes
  key: [VolumeId]
  filled-by: [AWS::EC2::VolumeAttachment]
  source: recording EC2.Instance.HuntM5
  evidence: seen
- type: AWS::EC2::Instance
  path: SsmAssociations
  key: [DocumentName]
  secret: [AssociationParameters]
  filled-by: [AWS::SSM::Association]
  source: the update handler's permissions to list and delete associations
  evidence: inferred
- type: AWS::EC2::SecurityGroup
  path: SecurityGroupEgress
  key: [IpProtocol, FromPort, ToPort, CidrIp, CidrIpv6, DestinationPrefixListId, DestinationSecurityGroupId]
  caseless: [IpProtocol]
  ip-permission: true
  default: [{ IpProtocol: "-1", CidrIp: 0.0.0.0/0 }, { IpProtocol: "-1", CidrIpv6: "::/0" }]
  secret: [CidrIp, CidrIpv6, Description]
  filled-by: [AWS::EC2::SecurityGroupEgress]
  separate: [AWS::EC2::SecurityGroupEgress, GroupId]
  source: classify.ts, recording EC2.SecurityGroup.SgIngressRemoved
  evidence: seen
- type: AWS::EC2::SecurityGroup
  path: SecurityGroupIngress
  key: [IpProtocol, FromPort, ToPort, CidrIp, CidrIpv6, SourcePrefixListId]
  filled-in: SourceSecurityGroupId
  alias: SourceSecurityGroupName
  caseless: [IpProtocol, SourceSecurityGroupName]
  ip-permission: true
  secret: [CidrIp, CidrIpv6, Description]
  filled-by: [AWS::EC2::SecurityGroupIngress]
  separate: [AWS::EC2::SecurityGroupIngress, GroupId]
  source: https://github.com/go-to-k/cdk-real-drift/pull/430
  evidence: seen
- type: AWS::ECS::Cluster
  path: CapacityProviders
  filled-by: [AWS::ECS::ClusterCapacityProviderAssociations, AWS::ECS::CapacityProvider]
  source: classify.ts
  evidence: seen
- type: AWS::ECS::Cluster
  path: DefaultCapacityProviderStrategy
  key: [CapacityProvider]
  filled-by: [AWS::ECS::ClusterCapacityProviderAssociations]
  source: classify.ts
  evidence: seen
- type: AWS::EKS::AccessEntry
  path: AccessPolicies
  key: [PolicyArn]
  filled-by: [AWS::APS::Scraper, AWS::EKS::Capability, AWS::SageMaker::Cluster]
  source: the create handlers' permission eks:AssociateAccessPolicy
  evidence: inferred
- type: AWS::ElasticLoadBalancing::LoadBalancer
  path: Instances
  filled-by: [AWS::AutoScaling::AutoScalingGroup, AWS::ECS::Service]
  source: the resource schemas
  evidence: inferred
- type: AWS::ElasticLoadBalancingV2::TargetGroup
  path: Targets
  key: [Id]
  filled-in: Port
  filled-by: [AWS::AutoScaling::AutoScalingGroup, AWS::ECS::Service]
  source: recording ElasticLoadBalancingV2.TargetGroup.GreenTg
  evidence: seen
- type: AWS::Events::EventBus
  path: Policy/Statement
  key: [Sid]
  filled-by: [AWS::Events::EventBusPolicy]
  source: classify.ts
  evidence: seen
# IAM names are case-insensitive. An attachment appears on both of its ends.
- type: AWS::IAM::Group
  path: ManagedPolicyArns
  caseless: [.]
  filled-by: [AWS::IAM::ManagedPolicy]
  source: classify.ts
  evidence: seen
- type: AWS::IAM::Group
  path: Policies
  key: [PolicyName]
  caseless: [PolicyName]
  secret: [PolicyDocument]
  filled-by: [AWS::IAM::GroupPolicy, AWS::IAM::Policy]
  separate: [AWS::IAM::GroupPolicy, GroupName]
  source: the resource schemas
  evidence: inferred
- type: AWS::IAM::ManagedPolicy
  path: Groups
  caseless: [.]
  filled-by: [AWS::IAM::Group]
  source: the resource schemas
  evidence: inferred
- type: AWS::IAM::ManagedPolicy
  path: Roles
  caseless: [.]
  filled-by: [AWS::IAM::Role]
  source: the resource schemas
  evidence: inferred
- type: AWS::IAM::ManagedPolicy
  path: Users
  caseless: [.]
  filled-by: [AWS::IAM::User]
  source: the resource schemas
  evidence: inferred
- type: AWS::IAM::Role
  path: ManagedPolicyArns
  caseless: [.]
  filled-by: [AWS::IAM::ManagedPolicy]
  source: classify.ts
  evidence: seen
- type: AWS::IAM::Role
  path: Policies
  key: [PolicyName]
  caseless: [PolicyName]
  secret: [PolicyDocument]
  filled-by: [AWS::IAM::RolePolicy, AWS::IAM::Policy]
  separate: [AWS::IAM::RolePolicy, RoleName]
  source: recording IAM.Role.BuildRoleB7C66CB2
  evidence: seen
- type: AWS::IAM::User
  path: Groups
  caseless: [.]
  filled-by: [AWS::IAM::UserToGroupAddition]
  source: classify.ts
  evidence: seen
- type: AWS::IAM::User
  path: ManagedPolicyArns
  caseless: [.]
  filled-by: [AWS::IAM::ManagedPolicy]
  source: classify.ts
  evidence: seen
- type: AWS::IAM::User
  path: Policies
  key: [PolicyName]
  caseless: [PolicyName]
  secret: [PolicyDocument]
  filled-by: [AWS::IAM::UserPolicy, AWS::IAM::Policy]
  separate: [AWS::IAM::UserPolicy, UserName]
  source: the resource schemas
  evidence: inferred
- type: AWS::MediaConnect::Bridge
  path: Outputs
  key: [NetworkOutput/Name]
  filled-by: [AWS::MediaConnect::BridgeOutput]
  source: the resource schemas
  evidence: inferred
- type: AWS::MediaConnect::Bridge
  path: Sources
  key: [FlowSource/Name, NetworkSource/Name]
  filled-by: [AWS::MediaConnect::BridgeSource]
  source: the resource schemas
  evidence: inferred
- type: AWS::MediaConnect::Flow
  path: MediaStreams
  key: [MediaStreamName]
  filled-by: [AWS::MediaConnect::FlowMediaStream]
  separate: [AWS::MediaConnect::FlowMediaStream, FlowArn]
  source: the resource schemas
  evidence: inferred
- type: AWS::MediaConnect::Flow
  path: VpcInterfaces
  key: [Name]
  filled-by: [AWS::MediaConnect::FlowVpcInterface]
  separate: [AWS::MediaConnect::FlowVpcInterface, FlowArn]
  source: the resource schemas
  evidence: inferred
# The CDK adds notifications with a custom resource.
- type: AWS::S3::Bucket
  path: NotificationConfiguration/LambdaConfigurations
  key: [Event, Function, Filter/S3Key/Rules/*/Value]
  filled-by: [Custom::S3BucketNotifications]
  source: recording S3.Bucket.Bucket83908E77
  evidence: seen
- type: AWS::S3::Bucket
  path: NotificationConfiguration/QueueConfigurations
  key: [Event, Queue, Filter/S3Key/Rules/*/Value]
  filled-by: [Custom::S3BucketNotifications]
  source: recording S3.Bucket.Bucket83908E77
  evidence: seen
- type: AWS::S3::Bucket
  path: NotificationConfiguration/TopicConfigurations
  key: [Event, Topic, Filter/S3Key/Rules/*/Value]
  filled-by: [Custom::S3BucketNotifications]
  source: recording S3.Bucket.Bucket83908E77
  evidence: seen
- type: AWS::SNS::Topic
  path: Subscription
  key: [Protocol, Endpoint]
  caseless: [Protocol]
  secret: [Endpoint]
  filled-by: [AWS::SNS::Subscription]
  separate: [AWS::SNS::Subscription, TopicArn]
  source: recording SNS.Topic.Alerts91F83244, UpdateHandler.java of aws-cloudformation-resource-providers-sns
  evidence: seen
- type: AWS::VpcLattice::TargetGroup
  path: Targets
  key: [Id]
  filled-in: Port
  filled-by: [AWS::AutoScaling::AutoScalingGroup, AWS::ECS::Service]
  source: the resource schemas
  evidence: inferred
