//! Reads a resource after an operation.

use std::time::Duration;

use lifecycle::cloud::{CloudError, CloudErrorKind, Created, Model, Operation, handler_code};
use metadata::view::Resource;
use tokio::time::{Instant, sleep, timeout};

use super::api::{Api, RequestError};
use super::client::{BEST_EFFORT_TIMEOUT, Client};
use super::create::name_check::explicit_identifier;
use super::create::ownership::ReportedResource;
use super::failure::Context;
use super::lookalike::is_lookalike;
use super::outcome::read_interrupted;
use super::{backoff, model};
use crate::rate_limit;

/// The time allowed for the read even if the operation's deadline is nearer.
const MIN_READ_TIMEOUT: Duration = Duration::from_secs(30);
/// How long the last calls of an update outlast cancellation. The submission and the cancel request can take 0.8 s before
/// them, and the update must return within two seconds.
const UPDATE_GRACE: Duration = Duration::from_secs(1);

impl<A: Api> Client<A> {
    /// Calls GetResource once. The inner error is the reason why the response is invalid.
    ///
    /// Every read goes through here, so that the model of another resource always counts as NotFound.
    pub(super) async fn get(&self, type_name: &str, identifier: &str) -> Result<Result<Created, String>, RequestError> {
        let (primary, text) = self.api.get(type_name, identifier).await?;
        let model = model::parse(&text);
        let mut primary = primary.unwrap_or_else(|| identifier.to_owned());
        if let (Ok(model), Some(resource)) = (&model, (self.types)(type_name)) {
            if is_lookalike(resource, identifier, model) {
                let kind = CloudErrorKind::Service { code: "NotFound".to_owned() };
                return Err(RequestError::new(kind, "GetResource", "AWS returned another resource with a longer name"));
            }
            primary = joined_identifier(resource, &primary, model).unwrap_or(primary);
        }
        Ok(model.map(|model| Created { identifier: primary, model }))
    }

    /// Reads the resource, retrying for a few seconds if it is not visible yet.
    pub(super) async fn read_back(
        &self,
        operation: &Operation<'_>,
        context: &Context<'_>,
        deadline: Instant,
    ) -> Result<Model, ReadBackError> {
        let identifier = context.identifier.unwrap_or_default();
        // The write has succeeded, so its read goes ahead even if the deadline passes in the rate limiter's queue.
        let _ = self.interruptible(deadline, self.rate_limiter.acquire(rate_limit::READ)).await;

        let started = Instant::now();
        let deadline = deadline.max(started + MIN_READ_TIMEOUT);
        let mut pauses = backoff::READ_WINDOW.iter();
        loop {
            let response = self.interruptible(deadline, self.get(operation.type_name, identifier)).await;
            let error = match response {
                Err(interrupt) => {
                    return Err(with_read_prefix(read_interrupted(context, interrupt, started.elapsed())).into());
                }
                Ok(Ok(found)) => {
                    return found.map(|found| found.model).map_err(|reason| malformed(context, &reason).into());
                }
                Ok(Err(error)) => error,
            };

            let pause = pauses.next().filter(|_| error.is_gone());
            let Some(pause) = pause else {
                return Err(ReadBackError { gone: error.is_gone(), error: with_read_prefix(context.request(&error)) });
            };
            if let Err(interrupt) = self.interruptible(deadline, sleep(*pause)).await {
                return Err(with_read_prefix(read_interrupted(context, interrupt, started.elapsed())).into());
            }
        }
    }

    /// Reads the resource of a failed create. After NotStabilized it was created, so one NotFound may be a stale read.
    pub(super) async fn read_reported(
        &self,
        operation: &Operation<'_>,
        reported: &ReportedResource,
    ) -> Result<Option<Model>, ()> {
        let was_created = reported.code.as_deref().map(handler_code) == Some("NotStabilized");
        let mut pauses = backoff::READ_WINDOW.into_iter();
        loop {
            let found = self.read_once(operation, &reported.identifier).await?;
            let Some(pause) = pauses.next().filter(|_| was_created && found.is_none()) else { return Ok(found) };
            self.interruptible(Instant::now() + MIN_READ_TIMEOUT, sleep(pause)).await.map_err(drop)?;
        }
    }

    /// Reads the resource of an update that has failed or was interrupted, also after cancellation. Without this read,
    /// the next update would take the list entries that this one has written for someone else's.
    pub(super) async fn read_applied(&self, operation: &Operation<'_>, identifier: &str) -> Option<Model> {
        match self.with_grace(timeout(BEST_EFFORT_TIMEOUT, self.get(operation.type_name, identifier))).await? {
            Ok(Ok(Ok(found))) => Some(found.model),
            _ => None,
        }
    }

    /// Waits for `future`, but after cancellation only for [`UPDATE_GRACE`].
    pub(super) async fn with_grace<T>(&self, future: impl Future<Output = T>) -> Option<T> {
        let mut future = Box::pin(future);
        tokio::select! {
            biased;
            output = &mut future => Some(output),
            () = self.cancellation.cancelled() => timeout(UPDATE_GRACE, future).await.ok(),
        }
    }

    /// Reads once with a short timeout. `Ok(None)` means that AWS reported NotFound.
    pub(super) async fn read_once(&self, operation: &Operation<'_>, identifier: &str) -> Result<Option<Model>, ()> {
        self.read_once_or_error(operation, identifier).await.map_err(drop)
    }

    /// Like [`Self::read_once`], with AWS's error if there is one.
    pub(super) async fn read_once_or_error(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
    ) -> Result<Option<Model>, Option<RequestError>> {
        let read = self.interruptible(Instant::now() + BEST_EFFORT_TIMEOUT, self.get(operation.type_name, identifier));
        match read.await {
            Ok(Ok(found)) => found.map(|found| Some(found.model)).map_err(|_| None),
            Ok(Err(error)) if error.is_gone() => Ok(None),
            Ok(Err(error)) => Err(Some(error)),
            Err(_) => Err(None),
        }
    }
}

pub(super) struct ReadBackError {
    /// Whether AWS reported NotFound.
    pub(super) gone: bool,
    pub(super) error: CloudError,
}

impl From<CloudError> for ReadBackError {
    fn from(error: CloudError) -> Self {
        Self { gone: false, error }
    }
}

/// The primary identifier, if AWS has repeated one that was requested as JSON. In the state, the JSON would count as
/// another resource than the plain id. It supplies the parts itself if the model lacks one.
fn joined_identifier(resource: Resource, returned: &str, model: &Model) -> Option<String> {
    let fields = Some(returned).filter(|id| id.trim_start().starts_with('{')).and_then(|id| model::parse(id).ok())?;
    explicit_identifier(resource, model).or_else(|| explicit_identifier(resource, &fields))
}

fn with_read_prefix(mut error: CloudError) -> CloudError {
    error.message.insert_str(0, "reading resource state: ");
    error
}

pub(super) fn malformed(context: &Context<'_>, reason: &str) -> CloudError {
    context.other(CloudErrorKind::Malformed, format!("invalid GetResource response: {reason}"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_json_identifier_is_joined() {
        let resource = generated::resource_by_cfn("AWS::Logs::MetricFilter").unwrap();
        let whole = json!({"FilterName": "errors", "LogGroupName": "app"});
        let partial = json!({"FilterName": "errors"});
        for (returned, model, expected) in [
            (r#"{"FilterName":"errors","LogGroupName":"app"}"#, &whole, Some("app|errors")),
            (r#" {"Arn": "secondary"}"#, &whole, Some("app|errors")),
            (r#"{"FilterName":"errors","LogGroupName":"app"}"#, &partial, Some("app|errors")),
            (r#"{"Arn":"secondary"}"#, &partial, None),
            ("App|errors", &whole, None),
            // Lake Formation has ids whose parts are JSON.
            (r#"{"Catalog":{}}|[]"#, &whole, None),
        ] {
            assert_eq!(joined_identifier(resource, returned, model).as_deref(), expected, "{returned}");
        }
    }
}
