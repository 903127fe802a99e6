//! Bounds one operation by its timeout and by cancellation, and formats its errors.

use std::time::Duration;

use aws::cloud_control::notices::NoticeKind;
use aws::services::{LiveObject, ObjectLocation, ServiceError};
use lifecycle::diagnostics::{Pulumi, Secrets};
use lifecycle::{Code, Failure};
use tokio::time::Instant;
use value::Urn;

use super::BucketObject;

/// One Create, Read, Update or Delete.
pub(super) struct Call<'a> {
    pub clients: BucketObject<'a>,
    pub urn: &'a Urn,
    /// Set only by `customTimeouts`. Each request has a timeout of its own.
    deadline: Option<Instant>,
    secrets: Secrets,
}

impl<'a> Call<'a> {
    pub(super) fn new(clients: BucketObject<'a>, urn: &'a Urn, timeout: Option<Duration>, secrets: Secrets) -> Self {
        Self { clients, urn, deadline: timeout.and_then(|timeout| Instant::now().checked_add(timeout)), secrets }
    }

    /// Runs `work` until it ends, the deadline passes or the run is canceled.
    pub(super) async fn bounded<T>(&self, work: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
        let (code, message) = tokio::select! {
            biased;
            () = self.clients.cancellation.cancelled() => (Code::Canceled, "the call was canceled"),
            result = work => return result,
            () = tokio::time::sleep_until(self.deadline.unwrap_or_else(Instant::now)), if self.deadline.is_some() => {
                (Code::DeadlineExceeded, "the operation on the object timed out; raise its `customTimeouts`")
            }
        };
        Err(Failure::Refused { code, message: message.to_owned() })
    }

    pub(super) async fn head(&self, object: &ObjectLocation) -> Result<Option<LiveObject>, Failure> {
        self.clients.services.head_object(object, None).await.map_err(|error| failure("read", object, error))
    }

    pub(super) async fn show(&self, kind: NoticeKind, message: String) {
        self.clients.cloud.show(kind, self.urn.as_str(), &self.secrets.hide(message)).await;
    }
}

/// [`failure_in`] for a call whose URN may come from the state.
pub(super) fn failure(verb: &str, object: &ObjectLocation, error: ServiceError) -> Failure {
    failure_in(Pulumi::UNKNOWN_STACK, verb, object, error)
}

/// Converts the error of an attempt to `verb` an object.
pub(super) fn failure_in(pulumi: Pulumi<'_>, verb: &str, object: &ObjectLocation, error: ServiceError) -> Failure {
    match error.code() {
        Some("NoSuchBucket") => Failure::Refused {
            code: Code::NotFound,
            message: format!(
                "the bucket {} does not exist; check its name, or create it and pass its `bucketName` output",
                object.bucket
            ),
        },
        Some("PreconditionFailed" | "ConditionalRequestConflict") => concurrent_write(pulumi, object),
        _ => error.into_failure(&format!("failed to {verb} {object}")),
    }
}

pub(super) fn concurrent_write(pulumi: Pulumi<'_>, object: &ObjectLocation) -> Failure {
    let refresh = pulumi.refresh();
    let message = format!("{object} was modified concurrently and is left as it is; run `{refresh}`, then retry");
    Failure::Refused { code: Code::Aborted, message }
}
