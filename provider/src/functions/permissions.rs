//! Builds the IAM policy that a list of resource types needs, from the handlers in their schemas.

use std::collections::BTreeSet;

use metadata::view::Operation;
use serde_json::json;
use value::{Map, Value};

use super::arguments::{missing, unknown};
use super::{Arguments, Context, outputs};
use crate::lifecycle::advice;
use crate::model::requests::Failure;

const OPERATIONS: [(&str, Operation); 5] = [
    ("create", Operation::Create),
    ("read", Operation::Read),
    ("update", Operation::Update),
    ("delete", Operation::Delete),
    ("list", Operation::List),
];

/// The provider uses these to resume an interrupted change and to cancel one that it stops waiting for.
const RECOVERY_ACTIONS: [&str; 2] = ["cloudformation:CancelResourceRequest", "cloudformation:ListResourceRequests"];

pub(super) fn policy(arguments: Arguments<'_>, context: &Context<'_>) -> Result<Map, Failure> {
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
        let resource = context.resource(name)?;
        for (_, operation) in operations.iter().filter(|(_, operation)| resource.handler(*operation).is_some()) {
            // Some schemas list an empty string to satisfy the rule that a handler has a permission.
            actions.extend(advice::iam_actions(resource, *operation).into_iter().filter(|action| action.contains(':')));
            if !matches!(operation, Operation::Read | Operation::List) {
                actions.extend(RECOVERY_ACTIONS);
            }
        }
    }
    if actions.is_empty() {
        return Err(Failure::invalid_argument(
            "'types' must name at least one type that supports one of the operations",
        ));
    }
    let policy =
        json!({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": actions, "Resource": "*"}]});
    Ok(outputs([("actions", actions.into_iter().map(Value::from).collect()), ("policy", policy.to_string().into())]))
}
