//! The hand-written functions in service modules, and their types. Names follow the `aws` package where it has them.

use super::{properties, reference};
use crate::package::{FunctionObject, FunctionSpec, ObjectType, Token, TypeDefinition, TypeSpec};

const AMI: &str = "aws-native:ec2:getAmi";
const AMI_FILTER: &str = "aws-native:ec2:GetAmiFilter";
const DEFAULT_VPC: &str = "aws-native:ec2:getDefaultVpc";
const SUBNET: &str = "aws-native:ec2:GetDefaultVpcSubnet";
const SECRET_VERSION: &str = "aws-native:secretsmanager:getSecretVersion";
const AUTHORIZATION_TOKEN: &str = "aws-native:ecr:getAuthorizationToken";

pub(super) const TOKENS: [&str; 6] = [AMI, AMI_FILTER, DEFAULT_VPC, SUBNET, SECRET_VERSION, AUTHORIZATION_TOKEN];

type Members<'t> = &'t [(&'t str, TypeSpec, &'t str)];

pub(super) fn functions() -> [(String, FunctionSpec); 4] {
    [(AMI, ami()), (DEFAULT_VPC, default_vpc()), (SECRET_VERSION, secret()), (AUTHORIZATION_TOKEN, token())]
        .map(|(token, spec)| (token.to_owned(), spec))
}

pub(super) fn types() -> [(Token, TypeDefinition); 2] {
    let filter = [
        ("name", TypeSpec::String, "A filter of EC2's DescribeImages, such as `name`, `architecture` or `tag:KEY`."),
        ("values", strings(), "The values, of which one must match. They can contain the wildcards `*` and `?`."),
    ];
    let subnet = [
        ("availabilityZone", TypeSpec::String, "The name of its zone."),
        ("cidrBlock", TypeSpec::String, "Its IPv4 range, or an empty string."),
        ("defaultForAz", TypeSpec::Boolean, "Whether it is the default subnet of its zone."),
        ("id", TypeSpec::String, "The subnet's ID."),
        ("mapPublicIpOnLaunch", TypeSpec::Boolean, "Whether its instances get a public IPv4 address."),
    ];
    [(AMI_FILTER, "A condition on images.", &filter[..]), (SUBNET, "A subnet of the default VPC.", &subnet[..])].map(
        |(token, description, members)| {
            let FunctionObject { properties, required, .. } = object(members, &[], &[]);
            let ty =
                ObjectType { description: Some(description.into()), properties, required, ..ObjectType::default() };
            (Token::from(token), TypeDefinition::Object(ty))
        },
    )
}

fn ami() -> FunctionSpec {
    let inputs = [
        ("owners", strings(), "Account IDs, `self`, `amazon` or `aws-marketplace`. Anyone can publish any image name."),
        ("filters", TypeSpec::array(reference(AMI_FILTER)), "Conditions that the image must all meet."),
        ("nameRegex", TypeSpec::String, "A regular expression to search for in the names that the filters select."),
        ("mostRecent", TypeSpec::Boolean, "Whether to return the newest of several matches instead of failing."),
        ("executableUsers", strings(), "Account IDs, `self` or `all`, which must have permission to launch the image."),
        ("includeDeprecated", TypeSpec::Boolean, "Whether deprecated images of other owners can match."),
    ];

    let outputs = [
        ("architecture", TypeSpec::String, "The architecture, such as `x86_64` or `arm64`."),
        ("creationDate", TypeSpec::String, "The time of its creation, in ISO 8601."),
        ("deprecationTime", TypeSpec::String, "The time of its deprecation, or an empty string."),
        ("description", TypeSpec::String, "Its description, or an empty string."),
        ("id", TypeSpec::String, "The image's ID."),
        ("imageId", TypeSpec::String, "The same as `id`."),
        ("name", TypeSpec::String, "Its name."),
        ("ownerId", TypeSpec::String, "The account that owns it."),
        ("platform", TypeSpec::String, "`windows`, or an empty string."),
        ("rootDeviceName", TypeSpec::String, "The name of its root device, such as `/dev/xvda`."),
        ("rootDeviceType", TypeSpec::String, "`ebs` or `instance-store`."),
        ("state", TypeSpec::String, "Its state, such as `available`."),
        ("tags", TypeSpec::map(TypeSpec::String), "Its tags."),
        ("virtualizationType", TypeSpec::String, "`hvm` or `paravirtual`."),
    ];

    FunctionSpec {
        description: Some("Finds one Amazon Machine Image by its owners and by filters.".into()),
        inputs: Some(object(
            &inputs,
            &["filters", "nameRegex", "mostRecent", "executableUsers", "includeDeprecated"],
            &[],
        )),
        outputs: object(&outputs, &[], &[]),
    }
}

fn default_vpc() -> FunctionSpec {
    let outputs = [
        ("arn", TypeSpec::String, "The VPC's ARN."),
        ("cidrBlock", TypeSpec::String, "Its primary IPv4 range."),
        ("id", TypeSpec::String, "The VPC's ID."),
        ("ownerId", TypeSpec::String, "The account that owns it."),
        ("subnetIds", strings(), "The default subnet of each zone, in the order of the zones' names."),
        ("subnets", TypeSpec::array(reference(SUBNET)), "All of its subnets: the default ones, then the others."),
    ];
    FunctionSpec {
        description: Some("Returns the default VPC of the provider's region, with its subnets.".into()),
        inputs: None,
        outputs: object(&outputs, &[], &[]),
    }
}

fn secret() -> FunctionSpec {
    let inputs = [
        ("secretId", TypeSpec::String, "The name or ARN of the secret."),
        ("versionId", TypeSpec::String, "The version to read."),
        ("versionStage", TypeSpec::String, "The staging label of the version to read. Default: `AWSCURRENT`."),
        ("jsonKey", TypeSpec::String, "A key of the JSON object in the secret, whose value becomes `secretString`."),
    ];
    let outputs = [
        ("arn", TypeSpec::String, "The secret's ARN."),
        ("secretBinary", TypeSpec::String, "The value of a binary secret in Base64, or an empty string."),
        ("secretId", TypeSpec::String, "The argument `secretId`."),
        ("secretString", TypeSpec::String, "The value, or an empty string if it is binary."),
        ("versionId", TypeSpec::String, "The version that was read."),
        ("versionStages", strings(), "The staging labels of that version."),
    ];
    FunctionSpec {
        description: Some("Reads the value of a Secrets Manager secret.".into()),
        inputs: Some(object(&inputs, &["versionId", "versionStage", "jsonKey"], &[])),
        outputs: object(&outputs, &[], &["secretBinary", "secretString"]),
    }
}

fn token() -> FunctionSpec {
    let inputs = [("registryId", TypeSpec::String, "The account of the registry. Default: the provider's.")];
    let outputs = [
        ("authorizationToken", TypeSpec::String, "`USERNAME:PASSWORD` in Base64."),
        ("expiresAt", TypeSpec::String, "The time at which the token expires, in RFC 3339."),
        ("password", TypeSpec::String, "The password for `docker login`."),
        ("proxyEndpoint", TypeSpec::String, "The URL of the registry."),
        ("userName", TypeSpec::String, "The user name for `docker login`."),
    ];
    FunctionSpec {
        description: Some("Returns temporary credentials for an ECR registry. Each call returns new ones.".into()),
        inputs: Some(object(&inputs, &["registryId"], &[])),
        outputs: object(&outputs, &[], &["authorizationToken", "password"]),
    }
}

fn strings() -> TypeSpec {
    TypeSpec::array(TypeSpec::String)
}

fn object(members: Members<'_>, optional: &[&str], secret: &[&str]) -> FunctionObject {
    let mut properties = properties(members);
    properties.iter_mut().for_each(|(name, property)| property.secret = secret.contains(&name.as_str()));
    let required = properties.keys().filter(|name| !optional.contains(&name.as_str())).cloned().collect();
    FunctionObject { properties, required, typed: false }
}
