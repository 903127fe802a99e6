# yaml-language-server: $schema=../../docs/schemas/replacement.json
#
# Facts that decide the order of a replacement; see docs/decisions/0023-order-of-a-replacement.md.
#
# A replacement deletes first unless the unique name changes or the type is unconstrained, and no exclusive value stays.
# The entries are model-written from knowledge of the services and have not been verified against AWS.
# crates/lifecycle/build.rs compiles this file, and the provider's tests check every type and path against the metadata.

# Types without a unique name: two resources with the same inputs can coexist.
unconstrained:
  # Networks, machines and storage
  - AWS::EC2::DHCPOptions
  - AWS::EC2::EIP
  - AWS::EC2::Instance
  - AWS::EC2::InternetGateway
  - AWS::EC2::NetworkAcl
  - AWS::EC2::RouteTable
  - AWS::EC2::VPC
  - AWS::EC2::Volume
  - AWS::EFS::FileSystem
  # Revisions and versions that the service numbers
  - AWS::ApiGateway::Deployment
  - AWS::ApiGatewayV2::Deployment
  - AWS::AppConfig::HostedConfigurationVersion
  - AWS::Bedrock::FlowVersion
  - AWS::Bedrock::GuardrailVersion
  - AWS::Bedrock::PromptVersion
  - AWS::ECS::DaemonTaskDefinition
  - AWS::ECS::TaskDefinition
  - AWS::Lambda::LayerVersion
  - AWS::Lambda::Version
  # It cannot be deleted while an endpoint uses it (Lambda Web API reference, DeleteWebFunctionRevision).
  - AWS::Lambda::WebFunctionRevision
  - AWS::Lex::BotVersion
  - AWS::SageMaker::ImageVersion
  - AWS::StepFunctions::StateMachineVersion
  # Certificates and keys
  - AWS::ACMPCA::Certificate
  - AWS::ACMPCA::CertificateAuthority
  - AWS::ApiGateway::ClientCertificate
  - AWS::CertificateManager::Certificate
  - AWS::KMS::Key
  - AWS::PaymentCryptography::Key
  # Triggers, permissions and routes, whose absence is an outage. Those with a row under `exclusive` can coexist only
  # under different parents or sources. A REST API's Resource is omitted: `{id}` cannot exist beside `{orderId}`.
  - AWS::ApiGateway::UsagePlanKey
  - AWS::ApiGatewayV2::ApiMapping
  - AWS::ApiGatewayV2::Authorizer
  - AWS::ApiGatewayV2::Integration
  - AWS::ApiGatewayV2::Route
  - AWS::ApiGatewayV2::RoutingRule
  - AWS::Lambda::EventSourceMapping
  - AWS::Lambda::LayerVersionPermission
  - AWS::Lambda::Permission
  # Their names are only labels.
  - AWS::ApiGateway::VpcLink
  - AWS::ApiGatewayV2::Api
  - AWS::ApiGatewayV2::VpcLink

# Named types of which an account, a region or a parent has only one (or one per target), whatever its name.
singletons:
  - AWS::AccessAnalyzer::Analyzer
  - AWS::ApplicationAutoScaling::ScalingPolicy
  - AWS::CE::AnomalyMonitor
  - AWS::Config::ConfigurationRecorder
  - AWS::Config::DeliveryChannel
  - AWS::EKS::Capability
  - AWS::EKS::IdentityProviderConfig
  - AWS::GuardDuty::IPSet
  - AWS::IoT::CertificateProvider
  - AWS::Logs::AccountPolicy
  - AWS::Logs::Integration
  - AWS::Oam::Sink
  - AWS::OpenSearchServerless::LifecyclePolicy
  - AWS::OpenSearchServerless::SecurityPolicy
  - AWS::SES::ContactList
  - AWS::SSO::Instance
  - AWS::VpcLattice::Listener

# Types with these endings link two resources, which can be linked only once.
singleton-suffixes: [Association, Attachment]

# Top-level inputs whose value only one resource can hold, in types that are not listed anywhere else in this file.
exclusive-by-default:
  - Alias
  - AllocationId
  - CNAMEPrefix
  - Cidr
  - CidrBlock
  - CustomDomainName
  - DomainName
  - Email
  - EmailAddress
  - Hostname
  - IpAddresses
  - Priority
  - SubnetMappings/AllocationId
  - SubnetMappings/IPv6Address
  - SubnetMappings/PrivateIPv4Address
  - Vlan

# The exclusive inputs of single types, in place of the defaults. Paths are CloudFormation names; lists are implied.
exclusive:
  AWS::ApiGateway::ApiKey: [Value]
  # A key can be in only one usage plan of a stage.
  AWS::ApiGateway::UsagePlanKey: [KeyId]
  AWS::ApiGateway::VpcLink: [TargetArns]
  AWS::ApiGatewayV2::ApiMapping: [DomainName]
  AWS::ApiGatewayV2::Authorizer: [ApiId]
  AWS::ApiGatewayV2::Route: [ApiId]
  AWS::ApiGatewayV2::RoutingRule: [DomainNameArn]
  AWS::AppConfig::HostedConfigurationVersion: [VersionLabel]
  AWS::Batch::JobQueue: []
  # An account has one configuration for a channel: https://github.com/cloudcomponents/cdk-constructs/issues/92
  AWS::Chatbot::SlackChannelConfiguration: [SlackChannelId]
  AWS::CloudFormation::ModuleDefaultVersion: [ModuleName]
  AWS::CloudFront::DistributionTenant: [Domains]
  AWS::CloudTrail::Channel: [Source]
  AWS::CodeDeploy::DeploymentGroup: [ECSServices/ServiceName]
  AWS::EC2::EIP: [Address, InstanceId, TransferAddress]
  AWS::EC2::Instance:
    - Ipv6Addresses/Ipv6Address
    - NetworkInterfaces/Ipv6Addresses/Ipv6Address
    - NetworkInterfaces/NetworkInterfaceId
    - NetworkInterfaces/PrivateIpAddress
    - NetworkInterfaces/PrivateIpAddresses/PrivateIpAddress
    - PrivateIpAddress
    - Volumes/VolumeId
  AWS::EC2::VPC: [Ipv4IpamPoolId]
  AWS::ECS::CapacityProvider: [AutoScalingGroupProvider/AutoScalingGroupArn]
  AWS::ECS::Service: [ServiceConnectConfiguration/Services/PortName]
  # IAM limits the total size of a principal's inline policies, so a renamed copy may not fit beside the original.
  AWS::IAM::GroupPolicy: [GroupName]
  AWS::IAM::RolePolicy: [RoleName]
  AWS::IAM::UserPolicy: [UserName]
  AWS::IAM::VirtualMFADevice: [Users]
  AWS::Lambda::EventSourceMapping:
    - AmazonManagedKafkaEventSourceConfig/ConsumerGroupId
    - EventSourceArn
    - SelfManagedEventSource/Endpoints/KafkaBootstrapServers
    - SelfManagedKafkaEventSourceConfig/ConsumerGroupId
  AWS::Lambda::Version: [CodeSha256]
  AWS::Logs::DeliverySource: [ResourceArn]
  AWS::Logs::LogAnomalyDetector: [LogGroupArnList]
  AWS::Logs::SubscriptionFilter: [LogGroupName]
  AWS::OpenSearchService::Domain: [DomainEndpointOptions/CustomEndpoint]
  AWS::RDS::Integration: [SourceArn]
  AWS::Redshift::Integration: [SourceArn]
  AWS::RedshiftServerless::Workgroup: [NamespaceName]
  AWS::Route53::KeySigningKey: [KeyManagementServiceArn]
  AWS::Route53Resolver::ResolverEndpoint: [IpAddresses/Ip, IpAddresses/Ipv6]
  AWS::SSM::PatchBaseline: [PatchGroups]
  AWS::SecurityHub::SecurityControl: [SecurityControlArn]
  AWS::StepFunctions::StateMachineVersion: [StateMachineRevisionId]
