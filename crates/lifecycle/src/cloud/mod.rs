//! The operations of Cloud Control that the lifecycle needs, and their errors.
//!
//! The crate `aws` implements [`CloudControl`], and the tests have a fake.

use std::fmt;
use std::time::Duration;

use metadata::view::Operation as Handler;
use serde_json::Value as Json;
use tokio::time::Instant;

use crate::diagnostics::redact::Secrets;
use crate::state::outline::Outline;

pub use error::{CloudError, CloudErrorKind, CreateFailure, UpdateFailure};

pub(crate) mod classify;
pub(crate) mod codes;
pub(crate) mod common_codes;
pub(crate) mod denial;
pub(crate) mod ending;
pub(crate) mod error;
pub(crate) mod event;
pub mod message_patterns;
pub(crate) mod receipt;
pub(crate) mod status;

pub use classify::ErrorClass;
pub use codes::{Conflict, handler_code, is_not_found};
pub use common_codes::Kind as CommonCode;
pub use denial::{
    is_reported as is_denial_reported, named_action as denied_action, named_principal as denied_principal,
    next_step as denial_step,
};
pub use ending::{Cause, Ending};
pub use error::Report;
pub use event::{Event, Hook, Status};
pub use receipt::{Existence, Receipt, RecordedCreate};
pub use status::{code as status_code, for_class as status_for_class};

/// The timeout of a read, and of a handler whose schema specifies none.
pub const DEFAULT_DEADLINE: Duration = Duration::from_secs(2 * 60 * 60);
/// The [`Operation::deadline`] of a mutation without a custom timeout.
pub const UNBOUNDED: Duration = Duration::MAX;

/// A resource model under CloudFormation names.
pub type Model = Json;

/// The parameters common to all operations.
#[derive(Debug, Clone)]
pub struct Operation<'a> {
    /// URN of the resource, for log lines to the engine.
    pub urn: &'a str,
    /// CloudFormation type name.
    pub type_name: &'a str,
    /// The longest time to wait for the service to finish, counted from the start of the call. With [`Duration::MAX`] only
    /// the individual requests are bounded, by the timeout of their handler.
    pub deadline: Duration,
    /// The secrets to redact. If `None`, AWS messages are not quoted in progress output.
    pub secrets: Option<&'a Secrets>,
}

impl Operation<'_> {
    /// Returns the operation with the time since `started` subtracted from its deadline.
    #[must_use]
    pub fn since(&self, started: Instant) -> Self {
        Self { deadline: self.deadline.saturating_sub(started.elapsed()), ..self.clone() }
    }
}

/// An existing resource. `Debug` omits the model.
#[derive(Clone, PartialEq)]
pub struct Created {
    /// The Cloud Control identifier.
    pub identifier: String,
    /// The model that GetResource returned.
    pub model: Model,
}

impl fmt::Debug for Created {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Created").field("identifier", &self.identifier).field("model", &Redacted).finish()
    }
}

/// A `Debug` placeholder for documents, which contain plaintext secrets.
pub struct Redacted;

impl fmt::Debug for Redacted {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("[redacted]")
    }
}

/// Cloud Control operations, including polling, retries and read-after-write.
///
/// Every method returns within a second of cancellation, and an update within two. After the engine's Cancel, a create
/// may wait until its resource can be recorded.
pub trait CloudControl: Send + Sync {
    /// Creates a resource from `desired` and reads it back. `sent` is journaled, for a run that resumes the create with
    /// other inputs.
    ///
    /// # Errors
    ///
    /// [`CreateFailure::Partial`] if the failed create owns a resource, otherwise [`CreateFailure::Nothing`].
    fn create(
        &self,
        operation: &Operation<'_>,
        desired: &Json,
        sent: &Outline,
    ) -> impl Future<Output = (Result<Created, CreateFailure>, Receipt)> + Send;

    /// Returns the live model and the primary identifier, or `None` if the resource does not exist. `identifier` may be JSON
    /// or a secondary one.
    ///
    /// # Errors
    ///
    /// The read failed for any other reason.
    fn find(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
    ) -> impl Future<Output = Result<Option<Created>, CloudError>> + Send;

    /// Applies `patch` (an RFC 6902 document, never empty) and reads the result back.
    ///
    /// # Errors
    ///
    /// [`UpdateFailure`] with the model as it is after the failure, when it could be read.
    fn update(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        patch: &Json,
    ) -> impl Future<Output = Result<Model, UpdateFailure>> + Send;

    /// Deletes the resource. Deleting a missing resource succeeds.
    ///
    /// The real client warns and succeeds without deleting if the state still needs the resource or never owned it.
    ///
    /// # Errors
    ///
    /// The delete failed, timed out or was canceled.
    fn delete(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> impl Future<Output = Result<(), CloudError>> + Send;

    /// Shows a warning on the resource in the engine's display.
    fn warn(&self, urn: &str, message: &str) -> impl Future<Output = ()> + Send;

    /// Like [`Self::warn`], but the real client shows each message at most once per run.
    fn warn_once(&self, urn: &str, message: &str) -> impl Future<Output = ()> + Send {
        self.warn(urn, message)
    }

    /// Shows information on the resource in the engine's display.
    fn inform(&self, _urn: &str, _message: &str) -> impl Future<Output = ()> + Send {
        std::future::ready(())
    }

    /// Receives the secrets that an update has found in its reads, which a log of the calls must not show.
    fn conceal(&self, secrets: &Secrets);

    /// Sends a debug message to the engine.
    fn debug(&self, _urn: &str, _message: &str) -> impl Future<Output = ()> + Send {
        std::future::ready(())
    }

    /// Polls a request once or, given its handler, until it ends. A cancellation in progress is awaited briefly.
    fn request_status(
        &self,
        _operation: &Operation<'_>,
        _token: &str,
        _wait: Option<Handler>,
    ) -> impl Future<Output = Ending> + Send {
        std::future::ready(Ending::Forgotten)
    }

    /// Waits before a possibly stale read is repeated. Returns false once `repeats` reaches the limit, or on cancellation.
    fn may_read_again(&self, _repeats: usize) -> impl Future<Output = bool> + Send {
        std::future::ready(false)
    }
}
