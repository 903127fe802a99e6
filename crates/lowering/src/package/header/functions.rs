//! The hand-written functions.

use super::properties;
use crate::package::{FunctionObject, FunctionSpec, TypeSpec};
use std::collections::BTreeMap;

type Members<'t> = &'t [(&'t str, TypeSpec, &'t str)];

pub(super) fn all() -> BTreeMap<String, FunctionSpec> {
    let strings = || TypeSpec::array(TypeSpec::String);
    let name = || ("name", TypeSpec::String, "The name or ARN of the parameter.");
    [
        function(
            "getAccountId",
            "Returns the id of the account that the provider's credentials belong to.",
            None,
            &[("accountId", TypeSpec::String, "")],
            &["accountId"],
        ),
        function("getRegion", "Returns the provider's region.", None, &[("region", TypeSpec::String, "")], &["region"]),
        function(
            "getUrlSuffix",
            "Returns the domain of AWS's endpoints in the provider's region, for example `amazonaws.com`.",
            None,
            &[("urlSuffix", TypeSpec::String, "")],
            &["urlSuffix"],
        ),
        function(
            "getPartition",
            "Returns the partition of the provider's region.",
            None,
            &[
                ("partition", TypeSpec::String, "The partition, for example `aws`."),
                ("dnsSuffix", TypeSpec::String, "The partition's domain, for example `amazonaws.com`."),
            ],
            &["partition", "dnsSuffix"],
        ),
        function(
            "getAzs",
            "Lists the Availability Zones of a region, and the Local Zones that the account has enabled.",
            Some((&[("region", TypeSpec::String, "Default: the provider's region.")], &[])),
            &[("azs", strings(), "")],
            &["azs"],
        ),
        function(
            "cidr",
            "Divides an IPv4 or IPv6 block into subnets.",
            Some((
                &[
                    ("ipBlock", TypeSpec::String, "The block, for example `10.0.0.0/16`."),
                    ("count", TypeSpec::Integer, "The number of subnets, up to 256."),
                    ("cidrBits", TypeSpec::Integer, "The number of host bits in each subnet: 8 gives an IPv4 /24."),
                ],
                &["ipBlock", "count", "cidrBits"],
            )),
            &[("subnets", strings(), "")],
            &["subnets"],
        ),
        function(
            "getSsmParameterString",
            "Returns the value of a Systems Manager parameter. A `SecureString` is decrypted and is a secret.",
            Some((&[name()], &["name"])),
            &[("value", TypeSpec::String, "")],
            &["value"],
        ),
        function(
            "getSsmParameterList",
            "Returns the values of a Systems Manager parameter of the type `StringList`.",
            Some((&[name()], &["name"])),
            &[("value", strings(), "")],
            &["value"],
        ),
        function(
            "importValue",
            "Returns a value that a CloudFormation stack in the provider's region exports.",
            Some((&[("name", TypeSpec::String, "The name of the export.")], &["name"])),
            &[("value", TypeSpec::Any, "")],
            &[],
        ),
        find_resources(),
        get_permissions(),
        list_files(),
    ]
    .into_iter()
    .collect()
}

fn find_resources() -> (String, FunctionSpec) {
    let inputs = [
        (
            "type",
            TypeSpec::String,
            "A type token such as `aws-native:ec2:Vpc`, or a type name such as `AWS::EC2::VPC`.",
        ),
        (
            "query",
            TypeSpec::map(TypeSpec::Any),
            "The inputs of the type's list handler, such as the key of the parent resource.",
        ),
        ("properties", TypeSpec::map(TypeSpec::Any), "Output values, by camelCase name, that a resource must contain."),
        ("tags", TypeSpec::map(TypeSpec::String), "Tags that a resource must have. The value `*` matches any value."),
        ("limit", TypeSpec::Integer, "The maximum number of ids to return, up to 10000. Default: all."),
        (
            "maxScanned",
            TypeSpec::Integer,
            "The maximum number of resources to examine, up to 10000. By default, a search that needs more fails.",
        ),
    ];

    let outputs = [
        ("ids", TypeSpec::array(TypeSpec::String), "The sorted ids of the matching resources, ready for import."),
        ("token", TypeSpec::String, "The type token to import them with."),
        (
            "truncated",
            TypeSpec::Boolean,
            "Whether the search stopped at `limit` or `maxScanned`, so that more resources may match.",
        ),
    ];

    let spec = FunctionSpec {
        description: Some("Finds existing resources of one type by property values and tags.".into()),
        inputs: Some(object(&inputs, &["type"])),
        outputs: object(&outputs, &["ids", "token", "truncated"]),
    };
    ("aws-native:cloudcontrol:findResources".to_owned(), spec)
}

fn get_permissions() -> (String, FunctionSpec) {
    let strings = || TypeSpec::array(TypeSpec::String);
    let inputs = [
        (
            "types",
            strings(),
            "Tokens of resources or functions, type names such as `AWS::EC2::VPC`, or \
             `aws-native:s3:Bucket.forceDestroy`.",
        ),
        ("operations", strings(), "Any of `create`, `read`, `update`, `delete` and `list`. Default: all."),
    ];
    let outputs = [
        ("actions", strings(), "The sorted IAM actions."),
        ("policy", TypeSpec::String, "A JSON policy document that allows the actions on all resources."),
    ];
    let spec = FunctionSpec {
        description: Some("Returns the IAM policy needed to manage resources of the given types.".into()),
        inputs: Some(object(&inputs, &["types"])),
        outputs: object(&outputs, &["actions", "policy"]),
    };
    ("aws-native:cloudcontrol:getPermissions".to_owned(), spec)
}

fn list_files() -> (String, FunctionSpec) {
    let inputs = [
        (
            "includePrivate",
            TypeSpec::Boolean,
            "Whether to list `.aws`, `.env*`, `.git`, `.git-credentials` and `.ssh` too.",
        ),
        ("path", TypeSpec::String, "The folder, relative to the program."),
    ];
    let outputs =
        [("files", TypeSpec::array(TypeSpec::String), "The sorted paths below the folder, separated by `/`.")];
    let spec = FunctionSpec {
        description: Some(
            "Lists the files in a local folder and its subfolders, for example to upload each one.".into(),
        ),
        inputs: Some(object(&inputs, &["path"])),
        outputs: object(&outputs, &["files"]),
    };
    ("aws-native:index:listFiles".to_owned(), spec)
}

fn function(
    name: &str,
    description: &str,
    inputs: Option<(Members<'_>, &[&str])>,
    outputs: Members<'_>,
    required: &[&str],
) -> (String, FunctionSpec) {
    let spec = FunctionSpec {
        description: Some(description.into()),
        inputs: inputs.map(|(members, required)| object(members, required)),
        outputs: object(outputs, required),
    };
    (format!("aws-native:index:{name}"), spec)
}

fn object(members: Members<'_>, required: &[&str]) -> FunctionObject {
    let required = required.iter().map(|name| (*name).to_owned()).collect();
    FunctionObject { properties: properties(members), required, typed: false }
}
