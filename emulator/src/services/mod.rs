//! Companion services: the parts of other AWS APIs that providers call alongside Cloud Control.
//!
//! Adding a service to [`SERVICES`] gives it routing, fault injection, metrics and error formatting.

mod cloudformation;
pub(crate) mod ec2;
mod ecr;
pub(crate) mod error;
mod events;
pub(crate) mod exports;
mod iam;
pub(crate) mod lambda;
mod listings;
pub(crate) mod s3;
mod secrets;
mod ssm;
pub(crate) mod stacks;
mod stamps;
mod sts;

use std::pin::Pin;
use std::sync::Arc;
use std::time::Instant;

use axum::http::Method;
use axum::http::request::Parts;
use serde_json::Value;

use self::error::{Protocol, ServiceError};
use crate::engine::core::Core;
use crate::engine::injection;
use crate::engine::injection::{Admission, ConnectionFault, Subject};
use crate::engine::store::{CallTrace, Txn};
use crate::entropy::digest;
use crate::wire::caller::Caller;
use crate::wire::form;
use crate::wire::form::query_parameters;
use crate::wire::response::{Reply, Response};

/// Routes a request that the emulator sends to itself, without a connection.
pub(crate) type Dispatch = fn(Arc<Core>, Parts, Vec<u8>) -> Pin<Box<dyn Future<Output = Response> + Send>>;

/// An HTTP request to a companion service.
pub(crate) struct ServiceRequest<'r> {
    pub(crate) parts: &'r Parts,
    pub(crate) body: &'r [u8],
    pub(crate) caller: &'r Caller,
    /// The request ID.
    pub(crate) id: &'r str,
    pub(crate) dispatch: Dispatch,
}

/// The context of one call.
pub(crate) struct ServiceCall<'r> {
    pub(crate) core: &'r Arc<Core>,
    pub(crate) request: &'r ServiceRequest<'r>,
    pub(crate) operation: &'r str,
    trace: &'r CallTrace,
}

impl<'r> ServiceCall<'r> {
    /// Opens a transaction. The response waits until all earlier changes are durable.
    pub(crate) fn txn(&self) -> Txn<'r> {
        let txn = self.core.txn_for(self.trace);
        // Service data is not versioned per record.
        txn.depend_on_all_writes();
        txn
    }

    /// Returns a non-empty parameter of a Query call.
    fn parameter(&self, name: &str) -> Option<String> {
        form::get(&self.form(), name).filter(|value| !value.is_empty())
    }

    /// Returns the encoded parameters of a Query call.
    fn form(&self) -> String {
        query_parameters(self.request.parts, self.request.body)
    }

    /// Parses the body of a JSON call.
    fn json(&self) -> Result<Value, ServiceError> {
        let request = std::str::from_utf8(self.request.body).ok().and_then(|body| crate::codec::json::parse(body).ok());
        request.ok_or_else(|| ServiceError::validation("the request body is not JSON"))
    }

    /// Returns the current Unix time.
    fn seconds(&self) -> u64 {
        crate::codec::date::seconds(self.core.now())
    }
}

fn json_reply(body: &Value) -> Reply {
    Reply::Now(Response::new(200, "application/x-amz-json-1.1", body.to_string()))
}

/// An emulated AWS service.
pub(crate) trait Service: Send + Sync {
    /// The signing name.
    fn name(&self) -> &'static str;

    /// The `X-Amz-Target` prefixes, for JSON protocols.
    fn targets(&self) -> &'static [&'static str] {
        &[]
    }

    fn protocol(&self) -> Protocol;

    /// The supported operations.
    fn operations(&self) -> &'static [&'static str];

    /// Returns the request's operation name. REST services return a description if they do not recognize it.
    fn operation(&self, request: &ServiceRequest<'_>) -> String {
        let target = request.parts.headers.get("x-amz-target").and_then(|target| target.to_str().ok());
        let from_target = target.and_then(|target| target.split_once('.')).map(|(_, operation)| operation.to_owned());
        from_target.or_else(|| form::get(&query_parameters(request.parts, request.body), "Action")).unwrap_or_default()
    }

    /// Handles a supported operation.
    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError>;
}

static SERVICES: &[&dyn Service] = &[
    &sts::Sts,
    &iam::Iam,
    &ssm::Ssm,
    &ec2::Ec2,
    &cloudformation::CloudFormation,
    &s3::S3,
    &lambda::Lambda,
    &ecr::Ecr,
    &events::Events,
    &secrets::SecretsManager,
    &listings::Kms,
    &listings::Route53,
    &stamps::DYNAMODB,
    &stamps::KINESIS,
    &stamps::LOGS,
    &stamps::SQS,
    &stamps::STEP_FUNCTIONS,
];

/// Finds a service by signing name.
pub(crate) fn named(name: &str) -> Option<&'static dyn Service> {
    SERVICES.iter().copied().find(|service| service.name() == name)
}

/// Finds a service by `X-Amz-Target` prefix.
pub(crate) fn with_target(prefix: &str) -> Option<&'static dyn Service> {
    SERVICES.iter().copied().find(|service| service.targets().contains(&prefix))
}

/// Finds a Query service by API version, or else by action.
pub(crate) fn with_action(version: &str, action: &str) -> Option<&'static dyn Service> {
    let has_version = |service: &&&dyn Service| !version.is_empty() && service.protocol().version() == Some(version);
    let has_action =
        |service: &&&dyn Service| service.protocol().version().is_some() && service.operations().contains(&action);
    SERVICES.iter().find(has_version).or_else(|| SERVICES.iter().find(has_action)).copied()
}

/// Finds the service for a request without a signature, target or action.
pub(crate) fn with_path(method: &Method, path: &str) -> Option<&'static dyn Service> {
    if path.starts_with("/2015-03-31/functions") {
        return named("lambda");
    }
    let is_object = path.len() > 1 && [Method::GET, Method::HEAD, Method::PUT, Method::DELETE].contains(method);
    is_object.then(|| named("s3")).flatten()
}

/// Lists the supported services and operations for error messages.
pub(crate) fn supported() -> String {
    let names: Vec<String> =
        SERVICES.iter().map(|service| format!("{} ({})", service.name(), service.operations().join(", "))).collect();
    format!("Cloud Control, {}", names.join(", "))
}

/// Handles a request and records its metrics.
pub(crate) fn serve(core: &Arc<Core>, service: &dyn Service, request: &ServiceRequest<'_>) -> Reply {
    let began = Instant::now();
    let operation = service.operation(request);
    let trace = CallTrace::default();
    let call = ServiceCall { core, request, operation: &operation, trace: &trace };

    let is_supported = service.operations().contains(&&*operation);
    let (fault, outcome) =
        if is_supported { execute(&call, service) } else { (None, Err(unsupported(&call, service))) };

    let code = outcome.as_ref().err().map_or("", |error| &*error.code);
    let known = if is_supported { &*operation } else { "unknown" };
    tracing::debug!(service = service.name(), operation, code, "handled call");
    let labels = [("service", service.name()), ("operation", known)];
    core.metrics.count("emulator_calls_total", &[labels[0], labels[1], ("code", code)]);
    core.metrics.observe("emulator_call_seconds", &labels, began.elapsed());

    let required_version = trace.required_version();
    match outcome {
        Ok(Reply::Now(response)) => Reply::Now(Response { required_version, fault, ..response }),
        Ok(Reply::Later(response)) => Reply::Later(Box::pin(async move { Response { fault, ..response.await } })),
        Err(error) => Reply::Now(Response { required_version, fault, ..service.protocol().error(&error, request.id) }),
    }
}

/// Counts a call to an unsupported operation and returns its error.
fn unsupported(call: &ServiceCall<'_>, service: &dyn Service) -> ServiceError {
    let (name, operation) = (service.name(), call.operation);
    call.core.metrics.count_untrusted("emulator_unserved_total", &[("service", name), ("operation", operation)]);
    let supported = service.operations().join(", ");
    let text = format!("the emulator does not support {operation} of {name}; supported operations: {supported}");
    ServiceError::new(501, "NotImplemented", text)
}

/// Executes a call with fault injection. Rules see operation names like `sts:AssumeRole`.
fn execute(call: &ServiceCall<'_>, service: &dyn Service) -> (Option<ConnectionFault>, Result<Reply, ServiceError>) {
    let operation = format!("{}:{}", service.name(), call.operation);
    let body = String::from_utf8_lossy(call.request.body);
    let target = call.request.parts.uri.path_and_query().map(|path| path.as_str()).unwrap_or_default();
    let subject = Subject {
        operation: &operation,
        type_name: "",
        scope: &call.request.caller.scope,
        identifier: None,
        digest: digest(&[&operation, target, &body]),
        now: call.core.now(),
    };

    let mut txn = call.core.txn_for(call.trace);
    let fault = injection::connection_fault(&mut txn, &subject);
    let admission = injection::admit(&mut txn, &subject);
    drop(txn);

    let outcome = match (fault, admission) {
        (_, Admission::Error(error, status)) => {
            Err(ServiceError::new(status, service.protocol().code(error.code), error.message))
        }
        // The connection is reset before execution, so this response is never sent.
        (Some(ConnectionFault::Reset), Admission::Pass) => Ok(Reply::Now(Response::new(200, "text/plain", Vec::new()))),
        (Some(ConnectionFault::Twice), Admission::Pass) => {
            // Simulate a duplicate delivery whose first response is lost.
            let _ = service.handle(call);
            service.handle(call)
        }
        (_, Admission::Pass) => service.handle(call),
    };
    (fault, outcome)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::config::Options;
    use crate::schema::library::SchemaSource;

    /// The call skips [`serve`], as if the operation were listed in [`Service::operations`].
    #[test]
    fn operation_without_a_handler_does_not_run_another() {
        let schemas = SchemaSource::Texts(vec![r#"{"typeName":"A::B::C"}"#.to_owned()]);
        let core = &Arc::new(Core::new(&schemas, Options::default()).unwrap());
        let parts = &axum::http::Request::new(()).into_parts().0;
        let caller = &crate::wire::caller::of(core, parts);
        let dispatch: Dispatch = |_, _, _| Box::pin(std::future::pending());
        let request = &ServiceRequest { parts, body: b"{}", caller, id: "1", dispatch };
        let call = ServiceCall { core, request, operation: "GetHistory", trace: &CallTrace::default() };

        for name in ["cloudformation", "ec2", "ecr", "iam", "ssm", "sts"] {
            let service = SERVICES.iter().find(|service| service.name() == name).unwrap();
            assert_eq!(&*service.handle(&call).err().unwrap().code, "NotImplemented", "{name}");
        }
    }
}
