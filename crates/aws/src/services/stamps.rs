//! Reads the unique id or creation time of a resource from its service, for types whose Cloud Control model has neither.

use std::time::Duration;

use lifecycle::model::existence::{StampCall, StampRequest};
use serde_json::Value as Json;

use super::Services;
use super::client::Request;
use super::endpoint::escape;
use crate::service_table::Service;

const TIMEOUT: Duration = Duration::from_secs(5);

impl Services {
    /// Returns a value that a resource with the same identifier would not have after a deletion and a new create.
    /// It is `None` if the type has no such call, or the call fails.
    pub async fn creation_stamp(&self, cfn_type: &str, identifier: &str) -> Option<String> {
        let call = StampCall::of(cfn_type)?;
        if self.bypasses_custom_endpoint(call.service) {
            return None;
        }
        let service = Service::named(call.service)?;
        let request = match call.request {
            StampRequest::Json { target, version, body } => Request {
                body: body.replace("$ID", &Json::from(identifier).to_string()).into(),
                ..self.request(service, target.rsplit('.').next()?, &self.region)
            }
            .with_header("content-type", format!("application/x-amz-json-{version}"))
            .with_header("x-amz-target", target),
            StampRequest::Get { action, path } => Request {
                method: "GET",
                path: path.replace("$ID", &escape(identifier)),
                ..self.request(service, action, &self.region)
            },
        };
        let response = tokio::time::timeout(TIMEOUT, self.send(request)).await.ok()?.ok()?;
        let response: Json = serde_json::from_slice(&response).ok()?;
        response.pointer(call.result).filter(|stamp| !stamp.is_null()).map(Json::to_string)
    }
}
