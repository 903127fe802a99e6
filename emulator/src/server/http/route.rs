//! Routes a request by admin path, then by `X-Amz-Target`, signing name or host, Query action, and finally path.

use axum::http::Method;
use axum::http::request::Parts;

use crate::services::{self, Service};
use crate::wire::caller::Caller;
use crate::wire::form;
use crate::wire::form::query_parameters;

/// The destination of a request.
pub(crate) enum Target {
    /// A Cloud Control operation.
    CloudControl(String),
    Service(&'static dyn Service),
    /// An endpoint under `/_emu/`.
    Admin(String),
    Metrics,
    Unsupported {
        service: String,
        operation: String,
        /// Whether the call uses the Query protocol, whose errors are XML.
        is_query: bool,
    },
}

pub(crate) fn route(parts: &Parts, caller: &Caller, body: &[u8]) -> Target {
    let path = parts.uri.path();
    if let Some(endpoint) = endpoint(parts) {
        return endpoint;
    }
    let target = parts.headers.get("x-amz-target").and_then(|value| value.to_str().ok());
    if let Some(target) = target {
        return by_target(target);
    }

    let action = action(parts, body);
    let known = match (caller.service.as_deref(), &action) {
        (Some(service), _) => services::named(service),
        (None, Some(action)) => {
            services::with_action(&form::get(&query_parameters(parts, body), "Version").unwrap_or_default(), action)
        }
        (None, None) => services::with_path(&parts.method, path),
    };

    let service = || caller.service.as_deref().unwrap_or("an unknown service").to_owned();
    match (known, action) {
        (Some(service), _) => Target::Service(service),
        (None, Some(operation)) => Target::Unsupported { service: service(), operation, is_query: true },
        (None, None) => {
            Target::Unsupported { service: service(), operation: format!("{} {path}", parts.method), is_query: false }
        }
    }
}

/// Returns the target if the request is for an admin endpoint or `/metrics`.
pub(crate) fn endpoint(parts: &Parts) -> Option<Target> {
    let path = parts.uri.path();
    let endpoint = path.strip_prefix("/_emu/").map(|endpoint| Target::Admin(endpoint.to_owned()));
    endpoint.or_else(|| (parts.method == Method::GET && path == "/metrics").then_some(Target::Metrics))
}

fn by_target(target: &str) -> Target {
    let (prefix, operation) = target.split_once('.').unwrap_or((target, ""));
    match (prefix, services::with_target(prefix)) {
        ("CloudApiService", _) => Target::CloudControl(operation.to_owned()),
        (_, Some(service)) => Target::Service(service),
        (_, None) => {
            Target::Unsupported { service: prefix.to_owned(), operation: operation.to_owned(), is_query: false }
        }
    }
}

/// Returns the `Action` of a Query call; empty for a form without one.
fn action(parts: &Parts, body: &[u8]) -> Option<String> {
    let kind = parts.headers.get("content-type").map(|kind| kind.as_bytes()).unwrap_or_default();
    let is_form = parts.method == Method::POST && kind.starts_with(b"application/x-www-form-urlencoded");
    let found = form::get(parts.uri.query().unwrap_or_default(), "Action");
    found.or_else(|| is_form.then(|| form::get(&String::from_utf8_lossy(body), "Action").unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use axum::http::Request;

    use super::*;
    use crate::api::scope::Scope;
    use crate::wire::caller::Principal;

    #[test]
    fn requests_are_routed_to_their_target() {
        let form = ("content-type", "application/x-www-form-urlencoded; charset=utf-8");
        let none = ("a", "b");
        for (method, uri, header, service, body, expected) in [
            ("POST", "/", ("x-amz-target", "CloudApiService.GetResource"), Some("ssm"), "", "cloud GetResource"),
            ("POST", "/", ("x-amz-target", "CloudApiService"), None, "", "cloud "),
            ("POST", "/", ("x-amz-target", "AmazonSSM.GetParameter"), None, "", "service ssm"),
            ("POST", "/", ("x-amz-target", "Unknown.Call"), None, "", "unsupported Unknown Call json"),
            ("POST", "/", form, Some("sts"), "Action=GetCallerIdentity", "service sts"),
            ("POST", "/", form, None, "Action=GetCallerIdentity", "service sts"),
            ("POST", "/", form, None, "Action=Unknown&Version=2016-11-15", "service ec2"),
            ("POST", "/", form, None, "Action=DescribeAvailabilityZones", "service ec2"),
            ("GET", "/?Action=GetCallerIdentity", none, None, "", "service sts"),
            ("POST", "/", none, Some("sts"), "", "service sts"),
            ("POST", "/", form, Some("unknown"), "Action=Do", "unsupported unknown Do query"),
            ("POST", "/", form, None, "Action=Do", "unsupported an unknown service Do query"),
            ("POST", "/", none, Some("unknown"), "{}", "unsupported unknown POST / json"),
            ("POST", "/", none, None, "{}", "unsupported an unknown service POST / json"),
            ("GET", "/", none, None, "", "unsupported an unknown service GET / json"),
            ("GET", "/2015-03-31/functions/f", none, None, "", "service lambda"),
            ("GET", "/2015-03-31/functions/f", none, Some("s3"), "", "service s3"),
            ("PUT", "/bucket/key", none, None, "", "service s3"),
            ("GET", "/_emu/log", ("x-amz-target", "CloudApiService.GetResource"), None, "", "admin log"),
            ("GET", "/metrics", none, None, "", "metrics"),
        ] {
            let request = Request::builder().method(method).uri(uri).header(header.0, header.1).body(()).unwrap();
            let (parts, ()) = request.into_parts();
            let scope = Scope::new("123456789012", "eu-west-1");
            let principal = Principal::for_account(&scope);
            let caller = Caller { scope, service: service.map(Box::from), principal };
            let found = match route(&parts, &caller, body.as_bytes()) {
                Target::CloudControl(operation) => format!("cloud {operation}"),
                Target::Service(service) => format!("service {}", service.name()),
                Target::Admin(endpoint) => format!("admin {endpoint}"),
                Target::Metrics => "metrics".to_owned(),
                Target::Unsupported { service, operation, is_query } => {
                    format!("unsupported {service} {operation} {}", if is_query { "query" } else { "json" })
                }
            };
            assert_eq!(found, expected, "{method} {uri} {header:?} {service:?}");
        }
    }
}
