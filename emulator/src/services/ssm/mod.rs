//! SSM Parameter Store, over AWS JSON 1.1.
//!
//! Only the latest version of a parameter is stored. Secure strings are not encrypted; without `WithDecryption` an
//! opaque string is returned.

mod lookup;
mod public;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use self::lookup::{Parameter, TYPE};
use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall};
use crate::codec::json;
use crate::engine::persist::Table;
use crate::engine::store::{Cause, Txn};
use crate::wire::response::{Reply, Response};

/// The maximum number of names per call and of parameters per page.
const MAX_RESULTS: usize = 10;

/// The value size limits of the two tiers.
const MAX_STANDARD_BYTES: usize = 4_096;
const MAX_ADVANCED_BYTES: usize = 8_192;

pub(super) struct Ssm;

impl Service for Ssm {
    fn name(&self) -> &'static str {
        "ssm"
    }

    fn targets(&self) -> &'static [&'static str] {
        &["AmazonSSM"]
    }

    fn protocol(&self) -> Protocol {
        Protocol::Json
    }

    fn operations(&self) -> &'static [&'static str] {
        &["GetParameter", "GetParameters", "GetParametersByPath", "PutParameter", "DeleteParameter", "ListDocuments"]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let text = std::str::from_utf8(call.request.body).map_err(|_| malformed("not UTF-8"))?;
        let request = json::parse(text).map_err(|error| malformed(&error.to_string()))?;
        let result = match call.operation {
            "GetParameter" => get(call, &request)?,
            "GetParameters" => get_many(call, &request)?,
            "GetParametersByPath" => get_by_path(call, &request)?,
            "PutParameter" => put(call, &request)?,
            "ListDocuments" => documents(call),
            "DeleteParameter" => delete(call, &request)?,
            _ => return Err(super::unsupported(call, self)),
        };
        Ok(Reply::Now(Response::new(200, "application/x-amz-json-1.1", result.to_string())))
    }
}

fn documents(call: &ServiceCall<'_>) -> Value {
    let documents = super::listings::resources(call, "AWS::SSM::Document").into_iter();
    let owner = &*call.request.caller.scope.account;
    json!({"DocumentIdentifiers": documents.map(|(name, _)| json!({"Name": name, "Owner": owner})).collect::<Value>()})
}

fn get(call: &ServiceCall<'_>, request: &Value) -> Result<Value, ServiceError> {
    let name = member(request, "Name").ok_or_else(|| missing("name"))?;
    let found = resolve(call, &call.txn(), name)?;
    Ok(json!({"Parameter": describe(call, &found, is_true(request, "WithDecryption"))}))
}

fn get_many(call: &ServiceCall<'_>, request: &Value) -> Result<Value, ServiceError> {
    let names = request.get("Names").and_then(Value::as_array).ok_or_else(|| missing("names"))?;
    if names.is_empty() || names.len() > MAX_RESULTS {
        return Err(ServiceError::validation(format!(
            "1 validation error detected: Value at 'names' failed to satisfy constraint: Member must have length less than \
             or equal to {MAX_RESULTS} and greater than or equal to 1"
        )));
    }

    let (mut found, mut invalid) = (Vec::new(), Vec::new());
    let txn = call.txn();
    for name in names {
        match name.as_str().map(|name| resolve(call, &txn, name)) {
            Some(Ok(parameter)) => found.push(describe(call, &parameter, is_true(request, "WithDecryption"))),
            _ => invalid.push(name.clone()),
        }
    }
    Ok(json!({"Parameters": found, "InvalidParameters": invalid}))
}

fn get_by_path(call: &ServiceCall<'_>, request: &Value) -> Result<Value, ServiceError> {
    let path = member(request, "Path").ok_or_else(|| missing("path"))?;
    if !path.starts_with('/') {
        return Err(ServiceError::validation("The parameter path must begin with a slash (/)."));
    }
    if request.get("ParameterFilters").and_then(Value::as_array).is_some_and(|filters| !filters.is_empty()) {
        return Err(ServiceError::new(501, "NotImplemented", "the emulator does not support ParameterFilters"));
    }

    let max = request
        .get("MaxResults")
        .and_then(Value::as_u64)
        .map_or(MAX_RESULTS, |max| (max as usize).clamp(1, MAX_RESULTS));
    let from = match member(request, "NextToken") {
        None => String::new(),
        Some(token) => {
            let name = STANDARD.decode(token).ok().and_then(|name| String::from_utf8(name).ok());
            name.ok_or_else(|| ServiceError::new(400, "InvalidNextToken", "The specified token isn't valid."))?
        }
    };

    let (scope, table) = (&call.request.caller.scope, call.core.table_key(&call.request.caller.scope, TYPE));
    let txn = call.txn();
    let names = lookup::below(&txn, scope, &table, path, is_true(request, "Recursive"));
    let mut rest = names.into_iter().filter(|name| *name > from);
    let page: Vec<String> = rest.by_ref().take(max).collect();
    let is_decrypted = is_true(request, "WithDecryption");
    let found = page.iter().filter_map(|name| resolve(call, &txn, name).ok());
    let found: Vec<Value> = found.map(|found| describe(call, &found, is_decrypted)).collect();

    let mut response = json!({"Parameters": found});
    if let (Some(last), true, Some(response)) = (page.last(), rest.next().is_some(), response.as_object_mut()) {
        response.insert("NextToken".to_owned(), json!(STANDARD.encode(last)));
    }
    Ok(response)
}

fn put(call: &ServiceCall<'_>, request: &Value) -> Result<Value, ServiceError> {
    let name = member(request, "Name").ok_or_else(|| missing("name"))?;
    let value = member(request, "Value").ok_or_else(|| missing("value"))?;

    let normalized = name.trim_start_matches('/').to_ascii_lowercase();
    if normalized.starts_with("aws") || normalized.starts_with("ssm") {
        let text = "Parameter name: can't be prefixed with \"aws\" or \"ssm\" (case-insensitive).";
        return Err(ServiceError::validation(text));
    }
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"_.-/".contains(&byte);
    if name.is_empty() || name.len() > 2_048 || !name.bytes().all(is_allowed) {
        return Err(ServiceError::validation("Parameter name must be made of letters, digits, and the signs _.-/"));
    }

    let is_advanced = member(request, "Tier") == Some("Advanced");
    let max_length = if is_advanced { MAX_ADVANCED_BYTES } else { MAX_STANDARD_BYTES };
    if value.is_empty() || value.len() > max_length {
        return Err(ServiceError::validation(format!("The value must have from 1 to {max_length} characters.")));
    }

    let (scope, table) = (&call.request.caller.scope, call.core.table_key(&call.request.caller.scope, TYPE));
    let mut txn = call.txn();
    let before = lookup::find(&txn, scope, &table, name);
    if before.is_some() && !is_true(request, "Overwrite") {
        let text =
            "The parameter already exists. To overwrite this value, set the overwrite option in the request to true.";
        return Err(ServiceError::new(400, "ParameterAlreadyExists", text));
    }

    let kind = member(request, "Type").or(before.as_ref().map(|before| before.kind.as_str()));
    let kind =
        kind.ok_or_else(|| ServiceError::validation("A parameter type is required when you create a parameter."))?;
    if !["String", "StringList", "SecureString"].contains(&kind) {
        return Err(ServiceError::new(
            400,
            "UnsupportedParameterType",
            format!("{kind} is not a supported parameter type."),
        ));
    }

    let version = before.as_ref().map_or(1, |before| before.version + 1);
    let parameter = Parameter {
        kind: kind.to_owned(),
        value: value.to_owned(),
        data_type: member(request, "DataType").unwrap_or("text").to_owned(),
        version,
        modified: txn.now_ms(),
    };
    let record = serde_json::to_vec(&parameter).unwrap_or_default();
    txn.put_blob(Table::Parameters, &lookup::key(scope, name), Some(record));
    Ok(json!({"Version": version, "Tier": if is_advanced { "Advanced" } else { "Standard" }}))
}

fn delete(call: &ServiceCall<'_>, request: &Value) -> Result<Value, ServiceError> {
    let name = member(request, "Name").ok_or_else(|| missing("name"))?;
    let (scope, table) = (&call.request.caller.scope, call.core.table_key(&call.request.caller.scope, TYPE));
    let mut txn = call.txn();
    let key = lookup::key(scope, name);
    let is_put = txn.blob(Table::Parameters, &key).is_some();
    // Deleting a parameter also deletes its Cloud Control resource, which causes drift.
    let is_managed = txn.remove_resource(&table, name, Cause::Service).is_some();
    if is_put {
        txn.put_blob(Table::Parameters, &key, None);
    }
    if is_put || is_managed { Ok(json!({})) } else { Err(not_found(name)) }
}

struct Named {
    name: String,
    parameter: Parameter,
}

/// Resolves a name or ARN with an optional `:version` suffix.
fn resolve(call: &ServiceCall<'_>, txn: &Txn<'_>, name_or_arn: &str) -> Result<Named, ServiceError> {
    let scope = &call.request.caller.scope;
    let table = call.core.table_key(scope, TYPE);
    let (name, selector) = match name_or_arn.splitn(6, ':').collect::<Vec<_>>().as_slice() {
        ["arn", _, "ssm", _, _, rest] => {
            let (name, selector) = rest.split_once(':').map_or((*rest, None), |(name, rest)| (name, Some(rest)));
            (name.strip_prefix("parameter").unwrap_or(name).to_owned(), selector)
        }
        _ => match name_or_arn.split_once(':') {
            Some((name, selector)) => (name.to_owned(), Some(selector)),
            None => (name_or_arn.to_owned(), None),
        },
    };

    // The slash before a bare name in an ARN is not part of the name.
    let bare = name.strip_prefix('/').filter(|_| name_or_arn.starts_with("arn:"));
    let found = lookup::find(txn, scope, &table, &name).map(|found| (name.clone(), found));
    let found = found.or_else(|| Some((bare?.to_owned(), lookup::find(txn, scope, &table, bare?)?)));
    let (name, parameter) = found.ok_or_else(|| not_found(name_or_arn))?;

    if selector.is_some_and(|selector| selector != parameter.version.to_string()) {
        let text = format!("Systems Manager could not find version {} of {name}.", selector.unwrap_or_default());
        return Err(ServiceError::new(400, "ParameterVersionNotFound", text));
    }
    Ok(Named { name, parameter })
}

fn describe(call: &ServiceCall<'_>, named: &Named, is_decrypted: bool) -> Value {
    let scope = &call.request.caller.scope;
    let Named { name, parameter } = named;
    // Public parameters belong to no account.
    let account = if name.starts_with("/aws/service/") { "" } else { &*scope.account };
    let slash = if name.starts_with('/') { "" } else { "/" };

    let is_encrypted = parameter.kind == "SecureString" && !is_decrypted;
    let value = if is_encrypted {
        let digest = crate::entropy::digest_hex(&["secure", name, &parameter.value]);
        STANDARD.encode(digest)
    } else {
        parameter.value.clone()
    };

    json!({
        "Name": name,
        "Type": parameter.kind,
        "Value": value,
        "Version": parameter.version,
        "LastModifiedDate": parameter.modified as f64 / 1000.0,
        "ARN": format!("arn:{}:ssm:{}:{account}:parameter{slash}{name}", scope.partition(), scope.region),
        "DataType": parameter.data_type,
    })
}

fn member<'v>(request: &'v Value, name: &str) -> Option<&'v str> {
    request.get(name).and_then(Value::as_str)
}

fn is_true(request: &Value, name: &str) -> bool {
    request.get(name).and_then(Value::as_bool).unwrap_or_default()
}

fn missing(name: &str) -> ServiceError {
    ServiceError::validation(format!(
        "1 validation error detected: Value null at '{name}' failed to satisfy constraint: Member must not be null"
    ))
}

fn malformed(reason: &str) -> ServiceError {
    ServiceError::new(400, "SerializationException", format!("the request body is {reason}"))
}

fn not_found(name: &str) -> ServiceError {
    ServiceError::new(400, "ParameterNotFound", format!("Parameter {name} not found."))
}
