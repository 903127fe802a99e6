//! IAM: looks up the caller and the users and roles created through Cloud Control.

use serde_json::Value;

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall};
use crate::codec::{date, json};
use crate::wire::response::Reply;
use crate::wire::{form, xml};

const NAMESPACE: &str = "https://iam.amazonaws.com/doc/2010-05-08/";

pub(super) struct Iam;

impl Service for Iam {
    fn name(&self) -> &'static str {
        "iam"
    }

    fn protocol(&self) -> Protocol {
        Protocol::Query { namespace: NAMESPACE, version: "2010-05-08" }
    }

    fn operations(&self) -> &'static [&'static str] {
        &["GetUser", "GetRole"]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let result = match (call.operation, call.parameter("UserName")) {
            ("GetUser", None) => caller(call)?,
            ("GetUser", Some(name)) => describe_named(call, "User", &name)?,
            ("GetRole", _) => {
                let name = call.parameter("RoleName").ok_or_else(|| {
                    let text = "1 validation error detected: Value null at 'roleName' failed to satisfy constraint: Member \
                                must not be null";
                    ServiceError::new(400, "ValidationError", text)
                })?;
                describe_named(call, "Role", &name)?
            }
            _ => return Err(super::unsupported(call, self)),
        };
        Ok(Reply::Now(xml::result(call.operation, NAMESPACE, &result, call.request.id)))
    }
}

/// Describes the calling user.
fn caller(call: &ServiceCall<'_>) -> Result<String, ServiceError> {
    let principal = &call.request.caller.principal;
    let Some((_, name)) = principal.arn.split_once(":user/") else {
        let text = "Must specify userName when calling with non-User credentials";
        return Err(ServiceError::new(400, "ValidationError", text));
    };
    Ok(format!(
        "<User><Path>/</Path><UserName>{name}</UserName><UserId>{}</UserId><Arn>{}</Arn><CreateDate>{}</CreateDate></User>",
        principal.user_id,
        principal.arn,
        date::iso(call.seconds())
    ))
}

/// Describes a user or role by name.
fn describe_named(call: &ServiceCall<'_>, kind: &str, name: &str) -> Result<String, ServiceError> {
    let table = call.core.table_key(&call.request.caller.scope, &format!("AWS::IAM::{kind}"));
    let txn = call.txn();
    let found = txn.resource(&table, name).map(|found| (found.model.clone(), found.created / 1000));
    drop(txn);
    let (model, created) = found.ok_or_else(|| {
        let text = format!("The {} with name {name} cannot be found.", kind.to_ascii_lowercase());
        ServiceError::new(404, "NoSuchEntity", text)
    })?;

    let model = json::stored(&model);
    let text = |member: &str| match model.get(member) {
        Some(Value::String(text)) => Some(text.clone()),
        Some(value @ Value::Object(_)) => Some(value.to_string()),
        _ => None,
    };
    let element = |name: &str, value: Option<String>| {
        value.map_or_else(String::new, |value| format!("<{name}>{}</{name}>", xml::escape(&value)))
    };

    let path = text("Path").unwrap_or_else(|| "/".to_owned());
    let policy = text("AssumeRolePolicyDocument").map(|policy| form::encode(&policy));
    Ok(format!(
        "<{kind}>{}{}{}{}<CreateDate>{}</CreateDate>{}{}</{kind}>",
        element("Path", Some(path)),
        element(&format!("{kind}Name"), Some(name.to_owned())),
        element(&format!("{kind}Id"), text(&format!("{kind}Id"))),
        element("Arn", text("Arn")),
        date::iso(created),
        element("AssumeRolePolicyDocument", policy),
        element("Description", text("Description")),
    ))
}
