//! Builds the IAM policy that resource types and functions need. For a generated type, its schema lists the actions.

use std::collections::BTreeSet;

use lifecycle::{Failure, advice};
use metadata::view::{Operation, Resource};
use serde_json::json;
use value::{Map, Value};

use super::arguments::{missing, unknown};
use super::{Arguments, Context, Function, outputs};
use crate::resources::{custom, extension, object};

const OPERATIONS: [(&str, Operation); 5] = [
    ("create", Operation::Create),
    ("read", Operation::Read),
    ("update", Operation::Update),
    ("delete", Operation::Delete),
    ("list", Operation::List),
];

/// The provider uses these to resume an interrupted change and to cancel one that it stops waiting for.
const RECOVERY_ACTIONS: [&str; 2] = ["cloudformation:CancelResourceRequest", "cloudformation:ListResourceRequests"];

/// The provider uses these to read the schema of a type or an input that it lacks.
const REGISTRY_ACTIONS: [&str; 2] = ["cloudformation:DescribeType", "cloudformation:ListTypes"];

const FORCE_DESTROY: &str = "aws-native:s3:Bucket.forceDestroy";

pub(super) async fn policy(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
    arguments.allow_only(&["types", "operations"])?;
    let types = arguments.strings("types")?.ok_or_else(|| missing("types"))?;
    let names = OPERATIONS.map(|(name, _)| name);
    let selected = arguments.strings("operations")?.unwrap_or_else(|| names.to_vec());
    if let Some(name) = selected.iter().find(|name| !names.contains(name)) {
        return Err(unknown("operation", name, &names));
    }
    let operations: Vec<_> = OPERATIONS.into_iter().filter(|(name, _)| selected.contains(name)).collect();

    let mut actions = BTreeSet::new();
    for name in types {
        // YAML programs omit the module `index`.
        let in_index = name.replacen("aws-native:", "aws-native:index:", 1);
        let find = |token| Function::find(token, context.catalog.resource);
        if let Some(function) = find(name).or_else(|| find(&in_index)) {
            actions.extend(function_actions(function));
            continue;
        }

        if hand_written_actions(name, Operation::Create).is_some() {
            let needed = operations.iter().filter_map(|(_, operation)| hand_written_actions(name, *operation));
            actions.extend(needed.flat_map(str::split_whitespace));
            continue;
        }

        let (resource, registry_actions) = resource_type(name, context).await?;
        actions.extend(registry_actions);
        match Function::find(name, |_| Some(resource)) {
            Some(getter) => actions.extend(function_actions(getter)),
            None => actions.extend(operations.iter().flat_map(|(_, operation)| handler_actions(resource, *operation))),
        }
    }
    if actions.is_empty() {
        return Err(Failure::invalid_argument(
            "'types' must name at least one type that supports one of the operations, or a function that needs a permission",
        ));
    }

    let policy =
        json!({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": actions, "Resource": "*"}]});
    Ok(outputs([("actions", actions.into_iter().map(Value::from).collect()), ("policy", policy.to_string().into())]))
}

/// Finds a type, whose name may be followed by a dot and an input, and the actions with which the provider reads its schema.
async fn resource_type(name: &str, context: &Context<'_>) -> Result<(Resource, &'static [&'static str]), Failure> {
    let (name, input) = name.split_once('.').map_or((name, None), |(name, input)| (name, Some(input)));
    let Some(built_in) = context.built_in(name) else {
        return Ok((context.newer(name).await?.resource, &REGISTRY_ACTIONS));
    };
    let Some(input) = input.filter(|input| built_in.properties().get(input).is_none_or(|it| !it.input())) else {
        return Ok((built_in, &[]));
    };
    let newer = context.newer(built_in.cfn_type()).await?.resource;
    let top_level = input.split('.').next().unwrap_or(input);
    if newer.properties().get(top_level).is_none() {
        let inputs = Vec::from_iter(newer.properties().iter().filter(|it| it.input()).map(|it| it.name()));
        return Err(unknown("input", top_level, &inputs));
    }
    // The name of a built-in type needs no list.
    Ok((newer, &REGISTRY_ACTIONS[..1]))
}

/// Returns the sorted actions of a resource or function, for each operation that needs any.
pub(crate) fn actions_by_operation(
    token: &str,
    resource_by_token: fn(&str) -> Option<Resource>,
) -> Vec<(&'static str, Vec<&'static str>)> {
    let actions = |name: &str, operation| match hand_written_actions(name, operation) {
        Some(needed) => needed.split_whitespace().collect(),
        None => resource_by_token(name).map_or_else(Vec::new, |resource| handler_actions(resource, operation)),
    };
    let mut rows = Vec::from(OPERATIONS.map(|(name, operation)| (name, actions(token, operation))));
    rows.push(("forceDestroy", actions(&format!("{token}.forceDestroy"), Operation::Delete)));
    rows.extend(Function::find(token, resource_by_token).map(|function| ("invoke", function_actions(function))));
    rows.retain(|(_, actions)| !actions.is_empty());
    for (_, actions) in &mut rows {
        actions.sort_unstable();
        actions.dedup();
    }
    rows
}

fn handler_actions(resource: Resource, operation: Operation) -> Vec<&'static str> {
    if resource.handler(operation).is_none() {
        return Vec::new();
    }
    let mut actions = advice::iam_actions(resource, operation);
    // Some schemas list an empty string to satisfy the rule that a handler has a permission.
    actions.retain(|action| action.contains(':'));
    if !matches!(operation, Operation::Read | Operation::List) {
        actions.extend(RECOVERY_ACTIONS);
    }
    actions
}

/// The actions of every feature, as in a schema, separated by spaces. An extension resource also needs those of its type.
///
/// An object always needs `ListBucket`, `GetObject`, `PutObject` and `DeleteObject`. Its other actions serve only
/// versioned buckets, multipart uploads, `acl`, `tags` and KMS.
fn hand_written_actions(name: &str, operation: Operation) -> Option<&'static str> {
    use Operation::{Create, Delete, List, Read, Update};
    Some(match (name, operation) {
        (object::TOKEN, Create | Update) => {
            "s3:ListBucket s3:GetObject s3:PutObject s3:PutObjectAcl s3:PutObjectTagging s3:DeleteObject \
             s3:DeleteObjectVersion s3:AbortMultipartUpload s3:ListBucketMultipartUploads kms:GenerateDataKey kms:Decrypt"
        }
        (object::TOKEN, Read) => "s3:ListBucket s3:GetObject s3:GetObjectTagging kms:Decrypt",
        (object::TOKEN, Delete) => {
            "s3:ListBucket s3:GetObject s3:GetObjectVersion s3:DeleteObject s3:DeleteObjectVersion s3:AbortMultipartUpload"
        }
        (custom::TOKEN, Create | Update | Delete) => {
            "lambda:InvokeFunction s3:ListBucket s3:GetObject s3:PutObject s3:DeleteObject"
        }
        (extension::TOKEN, Create) => {
            "cloudformation:CreateResource cloudformation:GetResource cloudformation:DescribeType \
             cloudformation:GetResourceRequestStatus cloudformation:ListResourceRequests cloudformation:CancelResourceRequest"
        }
        (extension::TOKEN, Update) => {
            "cloudformation:UpdateResource cloudformation:GetResource cloudformation:DescribeType \
             cloudformation:GetResourceRequestStatus cloudformation:ListResourceRequests cloudformation:CancelResourceRequest"
        }
        (extension::TOKEN, Delete) => {
            "cloudformation:DeleteResource \
             cloudformation:GetResourceRequestStatus cloudformation:ListResourceRequests cloudformation:CancelResourceRequest"
        }
        (extension::TOKEN, Read) => "cloudformation:GetResource cloudformation:DescribeType",
        (FORCE_DESTROY, Delete) => {
            "s3:ListBucketVersions s3:DeleteObject s3:DeleteObjectVersion s3:ListBucketMultipartUploads \
             s3:AbortMultipartUpload"
        }
        (object::TOKEN | extension::TOKEN, List) | (custom::TOKEN | FORCE_DESTROY, _) => "",
        _ => return None,
    })
}

fn function_actions(function: Function) -> Vec<&'static str> {
    match function {
        Function::GetAmi => vec!["ec2:DescribeImages"],
        Function::GetAuthorizationToken => vec!["ecr:GetAuthorizationToken"],
        Function::GetAzs => vec!["ec2:DescribeAvailabilityZones"],
        Function::GetDefaultVpc => vec!["ec2:DescribeSubnets", "ec2:DescribeVpcs"],
        Function::GetSecretVersion => vec!["secretsmanager:GetSecretValue", "kms:Decrypt"],
        Function::GetSsmParameterList => vec!["ssm:GetParameter"],
        Function::GetSsmParameterString => vec!["ssm:GetParameter", "kms:Decrypt"],
        Function::ImportValue => vec!["cloudformation:ListExports"],
        Function::FindResources => vec!["cloudformation:ListResources", "cloudformation:GetResource"],
        Function::Getter(resource) => handler_actions(resource, Operation::Read),
        Function::Cidr
        | Function::GetAccountId
        | Function::GetPartition
        | Function::GetPermissions
        | Function::GetRegion
        | Function::GetUrlSuffix
        | Function::ListFiles => Vec::new(),
    }
}
