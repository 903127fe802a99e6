# Exceptions to the rule that a create-only name is unique within its parent (src/config/service_data/unique_keys.rs).
# Recordings of single resources cannot show uniqueness: this file is model-written from general knowledge of the AWS APIs
# and has not been checked against a live account.

# The unique property, then the properties within which it is unique.
keys:
  AWS::ApiGateway::Resource: [PathPart, ParentId, RestApiId]
  AWS::ApiGatewayV2::Route: [RouteKey, ApiId]
  AWS::Batch::ComputeEnvironment: [ComputeEnvironmentName]
  AWS::EC2::EIPAssociation: [AllocationId]
  AWS::EC2::NatGateway: [AllocationId]
  AWS::EC2::SecurityGroup: [GroupName, VpcId]
  AWS::EC2::Subnet: [CidrBlock, VpcId]
  AWS::EC2::SubnetRouteTableAssociation: [SubnetId]
  AWS::ECS::Service: [ServiceName, Cluster]
  AWS::EFS::MountTarget: [SubnetId, FileSystemId]
  AWS::EKS::Nodegroup: [NodegroupName, ClusterName]
  AWS::ElasticLoadBalancingV2::Listener: [Port, LoadBalancerArn]
  AWS::ElasticLoadBalancingV2::ListenerRule: [Priority, ListenerArn]
  AWS::ElasticLoadBalancingV2::LoadBalancer: [Name]
  AWS::ElasticLoadBalancingV2::TargetGroup: [Name]
  AWS::Events::Rule: [Name, EventBusName]
  AWS::Evidently::Experiment: [Name, Project]
  AWS::Evidently::Feature: [Name, Project]
  AWS::Evidently::Launch: [Name, Project]
  AWS::Glue::Schema: [Name, Registry]
  AWS::OpenSearchServerless::Collection: [Name]
  AWS::ServiceDiscovery::PrivateDnsNamespace: [Name, Vpc]

# These keys hold in every profile, and the others only with model facts.
always:
  - AWS::EC2::SecurityGroup # InvalidGroup.Duplicate in the EC2 API reference

# The name is only a label, names a series of revisions, or has a parent that is not a top-level property.
duplicates-allowed:
  - AWS::AmazonMQ::Configuration
  - AWS::ApiGateway::ApiKey
  - AWS::AppConfig::DeploymentStrategy
  - AWS::AppConfig::Extension
  - AWS::AppRunner::AutoScalingConfiguration
  - AWS::AppRunner::ObservabilityConfiguration
  - AWS::Athena::NamedQuery
  - AWS::CodeConnections::Connection
  - AWS::CodeStarConnections::Connection
  - AWS::DataPipeline::Pipeline
  - AWS::DeviceFarm::Upload
  - AWS::DirectoryService::MicrosoftAD
  - AWS::DirectoryService::SimpleAD
  - AWS::EMR::InstanceFleetConfig
  - AWS::EMR::InstanceGroupConfig
  - AWS::EMR::Step
  - AWS::EMRServerless::Application
  - AWS::GreengrassV2::Deployment
  - AWS::IVS::EncoderConfiguration
  - AWS::IVS::IngestConfiguration
  - AWS::IVS::PlaybackKeyPair
  - AWS::IVS::PublicKey
  - AWS::IVS::RecordingConfiguration
  - AWS::IVS::StorageConfiguration
  - AWS::IoTWireless::DeviceProfile
  - AWS::IoTWireless::ServiceProfile
  - AWS::Macie::CustomDataIdentifier
  - AWS::MediaConnect::Flow
  - AWS::Route53::HostedZone
  - AWS::Route53Resolver::ResolverRuleAssociation
  - AWS::StepFunctions::StateMachineAlias
