//! Lambda: functions whose behavior is defined by rules.
//!
//! A function exists if it was created through Cloud Control or a rule has its exact name.

pub(crate) mod execution;
mod outbound;

use std::sync::Arc;
use std::time::{Duration, SystemTime};

use axum::http::Method;
use serde_json::{Map, Value, json};

use self::execution::{Invocation, InvocationResult};
use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, ServiceRequest};
use crate::codec::{date, json};
use crate::config::function_rule::FunctionAction;
use crate::config::loopback_url::FUNCTIONS_PATH;
use crate::engine::core::MAX_CONCURRENT_INVOCATIONS;
use crate::engine::store::RequiredVersion;
use crate::wire::form;
use crate::wire::response::{Reply, Response};

const TYPE: &str = "AWS::Lambda::Function";

const MAX_PAYLOAD_BYTES: usize = 6 << 20;

pub(super) struct Lambda;

impl Service for Lambda {
    fn name(&self) -> &'static str {
        "lambda"
    }

    fn protocol(&self) -> Protocol {
        Protocol::Rest
    }

    fn operations(&self) -> &'static [&'static str] {
        &["Invoke", "GetFunction", "GetFunctionConfiguration"]
    }

    fn operation(&self, request: &ServiceRequest<'_>) -> String {
        let path = request.parts.uri.path();
        let last = path.strip_prefix(FUNCTIONS_PATH).map(|rest| rest.split_once('/').map_or("", |(_, last)| last));
        match (&request.parts.method, last) {
            (&Method::POST, Some("invocations")) => "Invoke".to_owned(),
            (&Method::GET, Some("")) => "GetFunction".to_owned(),
            (&Method::GET, Some("configuration")) => "GetFunctionConfiguration".to_owned(),
            (method, _) => format!("{method} {path}"),
        }
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let function = Function::find(call)?;
        match call.operation {
            "GetFunction" => {
                let is_image = function.model.get("PackageType").and_then(Value::as_str) == Some("Image");
                let code = json!({"RepositoryType": if is_image { "ECR" } else { "S3" }});
                let body = json!({"Configuration": function.configuration(), "Code": code});
                Ok(Reply::Now(Response::json(200, &body)))
            }
            "GetFunctionConfiguration" => Ok(Reply::Now(Response::json(200, &function.configuration()))),
            "Invoke" => invoke(call, &function),
            _ => Err(super::unsupported(call, self)),
        }
    }
}

fn invoke(call: &ServiceCall<'_>, function: &Function) -> Result<Reply, ServiceError> {
    let header = |name: &str| call.request.parts.headers.get(name).and_then(|value| value.to_str().ok());
    let kind = header("x-amz-invocation-type").unwrap_or("RequestResponse");
    let payload = call.request.body;

    if payload.len() > MAX_PAYLOAD_BYTES {
        let text = format!(
            "{} byte payload is too large for the {kind} invocation type (limit {MAX_PAYLOAD_BYTES} bytes)",
            payload.len()
        );
        return Err(ServiceError::new(413, "RequestTooLargeException", text));
    }
    let is_json = payload.is_empty() || std::str::from_utf8(payload).is_ok_and(|text| json::parse(text).is_ok());
    if !is_json {
        let text = "Could not parse request body into json: the payload is not JSON";
        return Err(ServiceError::new(400, "InvalidRequestContentException", text));
    }
    if !["RequestResponse", "Event", "DryRun"].contains(&kind) {
        let text = format!(
            "1 validation error detected: Value '{kind}' at 'invocationType' failed to satisfy constraint: Member must \
             satisfy enum value set: [Event, RequestResponse, DryRun]"
        );
        return Err(ServiceError::validation(text));
    }

    if kind == "DryRun" {
        return Ok(Reply::Now(Response::new(204, "application/json", Vec::new())));
    }

    let mut txn = call.txn();
    let action = execution::next(&mut txn, &function.name);
    drop(txn);
    if action == Some(FunctionAction::NotReady) {
        let text = "The function is inactive and its VPC connection is no longer available. Wait for the VPC connection to \
                    reestablish and try again.";
        return Err(ServiceError::new(502, "ResourceNotReadyException", text));
    }

    let core = Arc::clone(call.core);
    let invocation = Invocation {
        dispatch: call.request.dispatch,
        arn: function.arn.clone(),
        id: call.request.id.to_owned(),
        payload: payload.to_vec(),
    };
    let Ok(permit) = Arc::clone(&core.invocations).try_acquire_owned() else {
        let text = format!("Rate Exceeded: {MAX_CONCURRENT_INVOCATIONS} invocations are already running");
        return Err(ServiceError::new(429, "TooManyRequestsException", text));
    };

    if kind == "Event" {
        tokio::spawn(async move {
            let result = execution::execute(&core, action, invocation).await;
            if result.is_error {
                let payload = String::from_utf8_lossy(&result.payload).into_owned();
                tracing::warn!(payload, "asynchronous invocation failed");
            }
            drop(permit);
        });
        return Ok(Reply::Now(Response::new(202, "application/json", Vec::new())));
    }

    let required_version = call.trace.required_version();
    Ok(Reply::Later(Box::pin(async move {
        let response = invoke_response(execution::execute(&core, action, invocation).await, required_version);
        drop(permit);
        response
    })))
}

/// Builds the response to a synchronous invocation.
fn invoke_response(result: InvocationResult, required_version: RequiredVersion) -> Response {
    let response =
        Response::new(200, "application/json", result.payload).with_header("x-amz-executed-version", "$LATEST");
    let response = if result.is_error { response.with_header("x-amz-function-error", "Unhandled") } else { response };
    Response { required_version, ..response }
}

struct Function {
    name: String,
    arn: String,
    /// Empty if the function is defined only by a rule.
    model: Map<String, Value>,
    modified: SystemTime,
}

impl Function {
    fn find(call: &ServiceCall<'_>) -> Result<Function, ServiceError> {
        let rest = call.request.parts.uri.path().strip_prefix(FUNCTIONS_PATH).unwrap_or_default();
        let name_or_arn = form::decode_percent(rest.split('/').next().unwrap_or_default());
        let name = function_name(&name_or_arn);
        let scope = &call.request.caller.scope;
        let arn = format!("arn:{}:lambda:{}:{}:function:{name}", scope.partition(), scope.region, scope.account);

        let txn = call.txn();
        let table = call.core.table_key(scope, TYPE);
        let found = txn
            .resource(&table, name)
            .map(|found| (found.model.clone(), SystemTime::UNIX_EPOCH + Duration::from_millis(found.changed)));
        let has_rule = execution::rules(&txn).iter().any(|rule| rule.is_exact() && rule.applies_to(name));
        drop(txn);

        let name = name.to_owned();
        match found {
            Some((model, modified)) => {
                let model = json::stored(&model).as_object().cloned().unwrap_or_default();
                Ok(Function { name, arn, model, modified })
            }
            None if has_rule => Ok(Function { name, arn, model: Map::new(), modified: call.core.now() }),
            None => Err(ServiceError::new(404, "ResourceNotFoundException", format!("Function not found: {arn}"))),
        }
    }

    /// Returns the FunctionConfiguration, which is always active.
    fn configuration(&self) -> Value {
        const MEMBERS: [&str; 9] = [
            "Runtime",
            "Role",
            "Handler",
            "Description",
            "Timeout",
            "MemorySize",
            "PackageType",
            "Architectures",
            "Layers",
        ];

        let mut configuration = json!({
            "FunctionName": self.name,
            "FunctionArn": self.arn,
            "Version": "$LATEST",
            "State": "Active",
            "LastUpdateStatus": "Successful",
            "LastModified": date::iso_millis(self.modified).replace('Z', "+0000"),
        });
        if let Some(configuration) = configuration.as_object_mut() {
            let given = MEMBERS.iter().filter_map(|name| Some(((*name).to_owned(), self.model.get(*name)?.clone())));
            configuration.extend(given);
        }
        configuration
    }
}

/// Extracts the function name from a name or a full or partial ARN, dropping any qualifier.
fn function_name(name_or_arn: &str) -> &str {
    let after = name_or_arn.split_once("function:").map_or(name_or_arn, |(_, after)| after);
    after.split(':').next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn function_names_are_extracted_from_arns_and_qualifiers() {
        for name_or_arn in [
            "orders",
            "orders:3",
            "123456789012:function:orders",
            "arn:aws:lambda:eu-west-1:123456789012:function:orders",
            "arn:aws:lambda:eu-west-1:123456789012:function:orders:prod",
        ] {
            assert_eq!(function_name(name_or_arn), "orders", "{name_or_arn}");
        }
    }
}
