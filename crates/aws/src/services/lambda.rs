//! Invokes Lambda functions.

use super::client::Request;
use super::endpoint::escape;
use super::{ServiceError, Services};
use crate::service_table::Service;

impl Services {
    /// Queues an event for a function and returns without waiting for it to run.
    pub async fn invoke_async(&self, function: &str, event: String) -> Result<(), ServiceError> {
        let request = Request {
            path: format!("/2015-03-31/functions/{}/invocations", escape(function)),
            body: event.into(),
            ..self.request(Service::Lambda, "InvokeFunction", &self.region)
        };
        let request = request.with_header("content-type", "application/octet-stream");
        self.send(request.with_header("x-amz-invocation-type", "Event")).await.map(drop)
    }
}
