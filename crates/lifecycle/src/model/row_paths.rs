//! The properties of single types that the code of the provider and the converter names.
//!
//! A test resolves them in the current resource schemas, as it does the paths in `cf-schemas/semantics/`.
//! Prefer a row of such a table to a new constant.

/// A property of one type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RowPath {
    pub cfn_type: &'static str,
    /// SDK or CloudFormation names, as the code needs them, with `/` between them and `*` for a list element.
    pub path: &'static str,
}

macro_rules! row_paths {
    ($($name:ident = $cfn_type:literal $path:literal;)*) => {
        $(pub const $name: RowPath = RowPath { cfn_type: $cfn_type, path: $path };)*

        /// Every constant of this module.
        pub const ALL: &[RowPath] = &[$($name),*];
    };
}

row_paths! {
    BUCKET_DOMAIN = "AWS::S3::Bucket" "regionalDomainName";
    GROUP_POLICIES = "AWS::IAM::Group" "ManagedPolicyArns";
    PARAMETER_TYPE = "AWS::SSM::Parameter" "type";
    POLICY_GROUPS = "AWS::IAM::ManagedPolicy" "Groups";
    POLICY_ROLES = "AWS::IAM::ManagedPolicy" "Roles";
    POLICY_USERS = "AWS::IAM::ManagedPolicy" "Users";
    REPOSITORY_EMPTY_ON_DELETE = "AWS::ECR::Repository" "emptyOnDelete";
    REPOSITORY_POLICY = "AWS::ECR::Repository" "repositoryPolicyText";
    ROLE_POLICIES = "AWS::IAM::Role" "ManagedPolicyArns";
    USER_POLICIES = "AWS::IAM::User" "ManagedPolicyArns";

    // For the discovery of an account.
    ATTACHMENT_GATEWAY = "AWS::EC2::VPCGatewayAttachment" "InternetGatewayId";
    ATTACHMENT_VPC = "AWS::EC2::VPCGatewayAttachment" "VpcId";
    CIDR_BLOCK_RANGE = "AWS::EC2::VPCCidrBlock" "CidrBlock";
    EGRESS_DESCRIPTION = "AWS::EC2::SecurityGroupEgress" "Description";
    EGRESS_PROTOCOL = "AWS::EC2::SecurityGroupEgress" "IpProtocol";
    EGRESS_RANGE = "AWS::EC2::SecurityGroupEgress" "CidrIp";
    INGRESS_DESCRIPTION = "AWS::EC2::SecurityGroupIngress" "Description";
    INGRESS_GROUP = "AWS::EC2::SecurityGroupIngress" "GroupId";
    INGRESS_PROTOCOL = "AWS::EC2::SecurityGroupIngress" "IpProtocol";
    INGRESS_SOURCE = "AWS::EC2::SecurityGroupIngress" "SourceSecurityGroupId";
    INSTANCE_DEVICE = "AWS::EC2::Instance" "BlockDeviceMappings/*/DeviceName";
    INSTANCE_DEVICE_IS_DELETED = "AWS::EC2::Instance" "BlockDeviceMappings/*/Ebs/DeleteOnTermination";
    INSTANCE_INTERFACE = "AWS::EC2::Instance" "NetworkInterfaces/*/NetworkInterfaceId";
    INSTANCE_INTERFACE_IS_DELETED = "AWS::EC2::Instance" "NetworkInterfaces/*/DeleteOnTermination";
    INSTANCE_VOLUME = "AWS::EC2::Instance" "Volumes/*/VolumeId";
    INSTANCE_VOLUME_DEVICE = "AWS::EC2::Instance" "Volumes/*/Device";
    MODEL_BUCKET_DOMAIN = "AWS::S3::Bucket" "RegionalDomainName";
    RECORD_NAME = "AWS::Route53::RecordSet" "Name";
    RECORD_TYPE = "AWS::Route53::RecordSet" "Type";
    ROUTE_DESTINATION = "AWS::EC2::Route" "DestinationCidrBlock";
    ROUTE_GATEWAY = "AWS::EC2::Route" "GatewayId";
    ROUTE_TABLE = "AWS::EC2::Route" "RouteTableId";
    RULE_BUS = "AWS::Events::Rule" "EventBusName";
    SECURITY_GROUP_EGRESS = "AWS::EC2::SecurityGroup" "SecurityGroupEgress/*";
    SECURITY_GROUP_NAME = "AWS::EC2::SecurityGroup" "GroupName";
    VPC_NETWORK_ACL = "AWS::EC2::VPC" "DefaultNetworkAcl";
    VPC_RANGE = "AWS::EC2::VPC" "CidrBlock";
    ZONE_NAME = "AWS::Route53::HostedZone" "Name";
}
