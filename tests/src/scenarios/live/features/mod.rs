//! Checks of features and patches that take several resources or steps. Each fails the run if AWS behaves otherwise.
//!
//! `write_only` and `rejected_reads` check edits from which the provider omits a value. These types have such a
//! correction too, but no check:
//!
//! - Billed by the hour, themselves or through their infrastructure: an Amazon MQ broker, a VPN connection, an
//!   OpenSearch domain, an FSx storage virtual machine and a Beanstalk environment.
//! - Creating or needing a secret in Secrets Manager: AgentCore's credential providers, a DataSync location for Azure
//!   and a rotation schedule.
//! - A DNS Firewall domain list, because each stored domain is billed.
//! - An AppFabric authorization, which needs an account with a third party.
//! - A Connect user, which needs an instance. AWS limits how often an account creates and deletes those.
//!
//! `failed_writes` tests a failed update on an AgentCore policy, because a runtime needs a container image or agent code.

mod deployed;
mod failed;
mod failed_writes;
mod imports;
mod network;
mod paid;
mod rejected_reads;
mod secrets;
mod services;
mod stack;
mod tool_gateway;
mod updates;
mod write_only;

use std::fmt;

use anyhow::Result;

pub(super) use stack::Stack;

/// The word in `TYPES` that selects the free checks.
pub(super) const SELECTOR: &str = "features";

/// The result of a check that did not fail.
pub(crate) enum Finding {
    Passed,
    /// The check passed, and this is how AWS behaved where several behaviors are acceptable.
    Observed(String),
    /// The reason why the account or AWS's responses did not allow the check.
    Untested(String),
}

/// The error of a check that needs a type which the region lacks. Such a check counts as untested.
#[derive(Debug)]
pub(super) struct NotOffered(&'static str);

impl fmt::Display for NotOffered {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} is not offered in the region", self.0)
    }
}

/// A short name that becomes part of each resource's name, the claim in the report, and the check.
type Check = (&'static str, &'static str, fn(&Stack<'_>) -> Result<Finding>);

/// Checks that are selected together.
pub(crate) struct Suite {
    /// The types and functions that `getPermissions` must cover.
    pub(super) needs: &'static [&'static str],
    /// The actions that the checks need although no schema lists them.
    pub(super) unlisted_actions: &'static [&'static str],
    pub(super) checks: &'static [Check],
}

pub(super) fn select(has_free: bool, has_paid: bool) -> Vec<&'static Suite> {
    has_free.then_some(&FREE).into_iter().chain(has_paid.then_some(&PAID)).collect()
}

static FREE: Suite = Suite {
    needs: &[
        "AWS::ApiGateway::GatewayResponse",
        "AWS::ApiGateway::RestApi",
        "AWS::ApiGatewayV2::Api",
        "AWS::ApiGatewayV2::Integration",
        "AWS::ApiGatewayV2::Route",
        "AWS::ApiGatewayV2::Stage",
        "AWS::Athena::WorkGroup",
        "AWS::AutoScaling::AutoScalingGroup",
        "AWS::Batch::ComputeEnvironment",
        "AWS::BedrockAgentCore::Gateway",
        "AWS::BedrockAgentCore::GatewayTarget",
        "AWS::BedrockAgentCore::Policy",
        "AWS::BedrockAgentCore::PolicyEngine",
        "AWS::CloudFormation::Stack",
        "AWS::CloudFront::KeyValueStore",
        "AWS::DMS::Endpoint",
        "AWS::DataSync::LocationS3",
        "AWS::DataSync::Task",
        "AWS::DynamoDB::Table",
        "AWS::EC2::LaunchTemplate",
        "AWS::EC2::SecurityGroup",
        "AWS::EC2::Subnet",
        "AWS::EC2::VPC",
        "AWS::EC2::VPCCidrBlock",
        "AWS::ECR::Repository",
        "AWS::ElastiCache::User",
        "AWS::Events::EventBus",
        "AWS::IAM::InstanceProfile",
        "AWS::IAM::Role",
        "AWS::IAM::RolePolicy",
        "AWS::ImageBuilder::InfrastructureConfiguration",
        "AWS::KinesisAnalyticsV2::Application",
        "AWS::Lambda::Function",
        "AWS::Logs::Delivery",
        "AWS::Logs::DeliveryDestination",
        "AWS::Logs::DeliverySource",
        "AWS::Logs::LogGroup",
        "AWS::S3::Bucket",
        "AWS::SecretsManager::Secret",
        "AWS::StepFunctions::StateMachine",
        "AWS::StepFunctions::StateMachineAlias",
        "AWS::StepFunctions::StateMachineVersion",
        "AWS::Synthetics::Canary",
        "aws-native:ec2:getAmi",
        "aws-native:ec2:getDefaultVpc",
        "aws-native:ecr:getAuthorizationToken",
        "aws-native:index:getAzs",
        "aws-native:s3:Bucket.forceDestroy",
        "aws-native:s3:BucketObject",
        "aws-native:secretsmanager:getSecretVersion",
    ],
    // For a policy that names a gateway, and for the delivery of an event bus's logs to a log group.
    unlisted_actions: &[
        "bedrock-agentcore:InvokeGateway",
        "bedrock-agentcore:ManageResourceScopedPolicy",
        "events:AllowVendedLogDeliveryForResource",
        "logs:DescribeResourcePolicies",
        "logs:PutResourcePolicy",
    ],
    checks: &[
        ("ami", "getAmi finds the latest Amazon Linux", services::ami),
        ("vpc", "getDefaultVpc returns subnets", services::default_vpc),
        ("login", "getAuthorizationToken returns a password", services::login),
        ("secret", "getSecretVersion selects a JSON key", services::secret),
        ("site", "BucketObject keeps its settings, and forceDestroy empties a versioned bucket", services::site),
        ("images", "emptyOnDelete deletes a repository with an image", services::images),
        ("policy", "an edit of a role's policies keeps a separate one", services::separate_policy),
        ("rules", "a repository's lifecycle policy can be removed", services::lifecycle_policy),
        ("recovery", "a table's recovery settings can be removed", services::recovery),
        ("machine", "a changed substitution reaches the state machine", services::substitution),
        ("omitted", "a secret keeps its value if an update omits it", secrets::omitted_value),
        ("rotated", "an unrelated edit keeps a secret's rotated value", secrets::rotated_value),
        ("masked", "a stack's masked parameter survives an edit and can be changed", secrets::masked_parameter),
        ("group", "a tag edit keeps the tag that ECS adds to an Auto Scaling group", updates::group_tags),
        ("egress", "an egress rule replaces both default rules of a dual-stack group", updates::dual_stack_egress),
        ("engine", "an object with a read-only property is removed whole or stays whole", updates::object_removal),
        ("stage", "a stage that deploys automatically can be updated", updates::automatic_stage),
        ("json", "an import by a JSON id records the plain id", imports::json_id),
        ("cache", "an ElastiCache user with a password can be tagged", write_only::cache_user),
        ("dms", "a DMS endpoint with a password can be tagged", write_only::migration_endpoint),
        ("canary", "a canary keeps its code when it is tagged", write_only::canary),
        ("store", "a key-value store with an import source can be updated", write_only::key_value_store),
        ("batch", "a Fargate environment with an update policy can be disabled", write_only::fargate_environment),
        ("flink", "a Flink application takes a new tag and a new jar", write_only::flink_application),
        ("rest", "a REST API keeps its separate response when it is tagged", write_only::rest_api),
        ("alias", "an alias with a deployment preference takes a new description and version", rejected_reads::alias),
        ("sync", "an imported DataSync task without a schedule can be updated", rejected_reads::transfer_task),
        ("builder", "an imported Image Builder configuration can be updated", rejected_reads::image_infrastructure),
        ("delivery", "a delivery to a log group can be tagged", rejected_reads::log_delivery),
        ("cedar", "the run after a failed create accepts no failed policy", failed_writes::policy_create),
        ("revert", "the run after a failed update repairs the policy", failed_writes::policy_update),
    ],
};

static PAID: Suite = Suite {
    needs: &[
        "AWS::EC2::EIP",
        "AWS::EC2::Instance",
        "AWS::EC2::InternetGateway",
        "AWS::EC2::LaunchTemplate",
        "AWS::EC2::NatGateway",
        "AWS::EC2::Route",
        "AWS::EC2::RouteTable",
        "AWS::EC2::SecurityGroup",
        "AWS::EC2::Subnet",
        "AWS::EC2::SubnetRouteTableAssociation",
        "AWS::EC2::VPC",
        "AWS::EC2::VPCEndpoint",
        "AWS::EC2::VPCEndpointService",
        "AWS::EC2::VPCGatewayAttachment",
        "AWS::EKS::Cluster",
        "AWS::EKS::Nodegroup",
        "AWS::ElasticLoadBalancingV2::Listener",
        "AWS::ElasticLoadBalancingV2::ListenerRule",
        "AWS::ElasticLoadBalancingV2::LoadBalancer",
        "AWS::ElasticLoadBalancingV2::TargetGroup",
        "AWS::IAM::Role",
        "aws-native:ec2:getAmi",
        "aws-native:index:getAzs",
        "aws-native:index:getSsmParameterString",
    ],
    // For CreateLoadBalancer.
    unlisted_actions: &["ec2:DescribeAccountAttributes", "ec2:GetSecurityGroupsForVpc"],
    checks: &[
        ("address", "an Elastic IP does not make a refresh replace its instance", paid::elastic_ip),
        ("listener", "a listener rule takes a new target group and priority", paid::listener_rule),
        ("nat", "the run after a failed create accepts no failed NAT gateway", failed_writes::nat_gateway),
        ("endpoint", "an endpoint of a service without policies can be updated", paid::private_endpoint),
        ("nodes", "node groups can be upgraded, with a launch template or after an import", paid::node_groups),
    ],
};
