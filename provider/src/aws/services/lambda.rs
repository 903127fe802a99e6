//! Invokes Lambda functions.

use super::client::Request;
use super::endpoint::{Service, escape};
use super::{ServiceError, Services};

impl Services {
    /// Queues an event for a function and returns without waiting for it to run.
    pub(crate) async fn invoke_async(&self, function: &str, event: String) -> Result<(), ServiceError> {
        let request = Request {
            path: format!("/2015-03-31/functions/{}/invocations", escape(function)),
            headers: vec![
                ("content-type", "application/octet-stream".into()),
                ("x-amz-invocation-type", "Event".into()),
            ],
            body: event.into(),
            ..self.request(Service::Lambda, "InvokeFunction", &self.region)
        };
        self.send(request).await.map(drop)
    }
}
