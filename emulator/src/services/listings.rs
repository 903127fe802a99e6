//! KMS and Route 53: lists with the ids of Cloud Control resources, in a single page.

use serde_json::{Value, json};

use super::error::{Protocol, ServiceError};
use super::{Service, ServiceCall, ServiceRequest, json_reply};
use crate::codec::json;
use crate::wire::response::Reply;
use crate::wire::xml;

const ROUTE_53_NAMESPACE: &str = "https://route53.amazonaws.com/doc/2013-04-01/";

/// Returns the identifier and the model of the caller's resources of a type.
pub(super) fn resources(call: &ServiceCall<'_>, type_name: &str) -> Vec<(String, Value)> {
    let table = call.core.table_key(&call.request.caller.scope, type_name);
    let txn = call.txn();
    txn.after(&table, 0, None).map(|it| (it.identifier.to_string(), json::stored(&it.model))).collect()
}

pub(super) struct Kms;

impl Service for Kms {
    fn name(&self) -> &'static str {
        "kms"
    }

    fn targets(&self) -> &'static [&'static str] {
        &["TrentService"]
    }

    fn protocol(&self) -> Protocol {
        Protocol::Json
    }

    fn operations(&self) -> &'static [&'static str] {
        &["ListAliases"]
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let alias = |(name, model): (String, Value)| {
            // A model has the id or the ARN of its key.
            let key = model["TargetKeyId"].as_str().and_then(|key| key.rsplit('/').next());
            json!({"AliasName": name, "TargetKeyId": key})
        };
        let aliases: Value = resources(call, "AWS::KMS::Alias").into_iter().map(alias).collect();
        Ok(json_reply(&json!({"Aliases": aliases, "Truncated": false})))
    }
}

pub(super) struct Route53;

impl Service for Route53 {
    fn name(&self) -> &'static str {
        "route53"
    }

    /// It is a REST API, whose errors have the format of Query.
    fn protocol(&self) -> Protocol {
        Protocol::Query { namespace: ROUTE_53_NAMESPACE, version: "2013-04-01" }
    }

    fn operations(&self) -> &'static [&'static str] {
        &["ListHealthChecks", "ListHostedZones"]
    }

    fn operation(&self, request: &ServiceRequest<'_>) -> String {
        match (request.parts.method.as_str(), request.parts.uri.path()) {
            ("GET", "/2013-04-01/healthcheck") => "ListHealthChecks".to_owned(),
            ("GET", "/2013-04-01/hostedzone") => "ListHostedZones".to_owned(),
            (method, path) => format!("{method} {path}"),
        }
    }

    fn handle(&self, call: &ServiceCall<'_>) -> Result<Reply, ServiceError> {
        let operation = call.operation;
        let (noun, prefix) =
            if operation == "ListHostedZones" { ("HostedZone", "/hostedzone/") } else { ("HealthCheck", "") };
        let mut items = String::new();
        for (id, _) in resources(call, &format!("AWS::Route53::{noun}")) {
            items += &format!("<{noun}><Id>{prefix}{}</Id></{noun}>", xml::escape(&id));
        }
        let result = format!("<{noun}s>{items}</{noun}s><IsTruncated>false</IsTruncated>");
        let body = format!("<{operation}Response xmlns=\"{ROUTE_53_NAMESPACE}\">{result}</{operation}Response>");
        Ok(Reply::Now(xml::document(200, body)))
    }
}
