//! Implements [`CloudControl`] over an [`Api`], adding polling, retries and read-after-write.
//!
//! Pure decision logic is in [`super::awaiter`], [`super::backoff`], [`super::retry`], `retry::clock`, `adopt`,
//! `create::ownership` and `create::verdict`.

use std::sync::Arc;
use std::time::Duration;

use lifecycle::cloud::{
    CloudControl, CloudError, CloudErrorKind, CreateFailure, Created, Ending, Model, Operation, Receipt,
    RecordedCreate, UpdateFailure,
};
use lifecycle::diagnostics::Secrets;
use lifecycle::state::Outline;
use metadata::view::{Operation as Handler, Resource};
use serde_json::Value as Json;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::api::{Api, Mutation};
use super::attempt::Submission;
use super::create::Creator;
use super::create::name_check::Names;
use super::create::ownership::{Origin, Provenance, ReportedResource, claim};
use super::create::turns::Turns;
use super::failure::{Context, Location};
use super::notices::{NoticeKind, Notices, Once};
use super::outcome::{Finished, read_interrupted};
use super::read_back::{ReadBackError, malformed};
use super::retry::clock::Attempts;
use super::retry::grants::Grants;
use super::retry::neighbors::Neighbors;
use super::retry::new_roles::NewRoles;
use super::retry::siblings::Siblings;
use crate::config::DEFAULT_MAX_ATTEMPTS;
use crate::rate_limit::{self, RateLimiter};
use crate::records::ClientRecords;

/// The timeout of optional calls, such as a read after a failure or a cancellation after the deadline.
pub(super) const BEST_EFFORT_TIMEOUT: Duration = Duration::from_secs(5);
/// Caps deadlines so that adding them to an instant cannot overflow.
pub(super) const MAX_DEADLINE: Duration = Duration::from_secs(60 * 60 * 24 * 30);

/// Finds a resource type by its CloudFormation name.
type TypeIndex = Box<dyn Fn(&str) -> Option<Resource> + Send + Sync>;

/// The client of one configured provider.
pub struct Client<A> {
    pub(super) api: A,
    pub(super) location: Location,
    pub(super) notices: Arc<dyn Notices>,
    pub(super) cancellation: CancellationToken,
    /// Unlike `cancellation`, which includes it, this also ends the wait for a create that the state cannot carry yet.
    pub(super) shutdown: CancellationToken,
    pub(super) attempts: Attempts,
    pub(super) jitter: fn() -> f64,
    pub(super) records: Arc<ClientRecords>,
    pub(super) verify_deletes: bool,
    pub(super) rate_limiter: RateLimiter,
    /// Each wait holds a clone, so that the reference count gives the number of requests being polled.
    pub(super) waits: Arc<()>,
    once: Arc<Once>,
    pub(super) new_roles: NewRoles,
    pub(super) grants: Grants,
    pub(super) neighbors: Neighbors,
    pub(super) siblings: Siblings,
    pub(super) turns: Turns,
    pub(super) names: Names,
    pub(super) types: TypeIndex,
}

impl<A: Api> Client<A> {
    /// A client that works in `location` and tries every operation at most `max_attempts` times (at least once).
    /// Following or waiting for a conflicting request does not use up an attempt. [`DEFAULT_MAX_ATTEMPTS`] stands for an
    /// unset `maxRetries`, which lets retry windows run to their end.
    pub fn new(
        api: A,
        location: Location,
        notices: Arc<dyn Notices>,
        cancellation: CancellationToken,
        max_attempts: u32,
    ) -> Self {
        Self {
            api,
            location,
            notices,
            shutdown: cancellation.clone(),
            cancellation,
            attempts: Attempts { max: max_attempts.max(1), is_explicit: max_attempts != DEFAULT_MAX_ATTEMPTS },
            jitter: random_jitter,
            records: Arc::default(),
            verify_deletes: false,
            rate_limiter: RateLimiter::default(),
            waits: Arc::default(),
            once: Arc::default(),
            new_roles: NewRoles::default(),
            grants: Grants::default(),
            neighbors: Neighbors::default(),
            siblings: Siblings::default(),
            turns: Turns::default(),
            names: Names::default(),
            types: Box::new(|_| None),
        }
    }

    /// Enables a read after each delete, with a warning if the resource still exists.
    #[must_use]
    pub fn verifying_deletes(self, verify_deletes: bool) -> Self {
        Self { verify_deletes, ..self }
    }

    /// Sets the lookup of resource types by CloudFormation name, for handler timeouts and the read before a create.
    #[must_use]
    pub fn with_types(self, types: impl Fn(&str) -> Option<Resource> + Send + Sync + 'static) -> Self {
        Self { types: Box::new(types), ..self }
    }

    /// Decides whether a create owns the resource that it named.
    pub(super) fn claim(
        &self,
        operation: &Operation<'_>,
        reported: &ReportedResource,
        desired: &Json,
        free_identifier: Option<&str>,
    ) -> Provenance {
        let name = self.records.steps.with(operation.urn, |step| step.name.as_ref()?.random(operation.urn));
        let region = self.location.region.as_deref();
        let origin = Origin { desired, region, random_name: name.as_deref(), free_identifier };
        match claim(reported, origin) {
            // A rollback deletes without asking, so the proof must be in the identifier; NotStabilized is not enough.
            Provenance::Ours if self.names.rolls_back => {
                claim(&ReportedResource::running(&reported.identifier), origin)
            }
            claim => claim,
        }
    }

    /// Distinguishes the end of the process from the engine's Cancel, after which the engine still accepts results.
    pub fn with_shutdown(self, shutdown: CancellationToken) -> Self {
        Self { shutdown, ..self }
    }

    /// Sets whether the user chose the number of attempts, even if it equals the default.
    pub fn with_explicit_attempts(self, is_explicit: bool) -> Self {
        Self { attempts: Attempts { is_explicit, ..self.attempts }, ..self }
    }

    /// Shares the run's set of warnings that were already shown.
    #[must_use]
    pub fn with_warning_filter(self, once: Arc<Once>) -> Self {
        Self { once, ..self }
    }

    /// Sets the limiter that observes the responses of the API.
    pub fn with_rate_limiter(self, rate_limiter: RateLimiter) -> Self {
        Self { rate_limiter, ..self }
    }

    /// Sets the records of the run, whose journal keeps the creates.
    #[must_use]
    pub fn with_records(self, records: Arc<ClientRecords>) -> Self {
        Self { records, ..self }
    }

    /// Like [`CloudControl::find`], without the identifier.
    pub async fn read(&self, operation: &Operation<'_>, identifier: &str) -> Result<Option<Model>, CloudError> {
        Ok(self.find(operation, identifier).await?.map(|found| found.model))
    }

    /// See [`CloudControl::update`].
    pub(super) async fn update_resource(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        patch: &Json,
    ) -> Result<Model, UpdateFailure> {
        let deadline = Instant::now() + operation.deadline.min(MAX_DEADLINE);
        let patch = patch.to_string();
        match self.run(operation, Mutation::Update { identifier, patch: &patch }, Submission::new()).await {
            Ok(Finished { event, .. }) => {
                self.new_roles.record(operation.type_name, identifier, &Json::Null);
                self.neighbors.updated();
                let mut context = self.context(operation, "UPDATE", Some(identifier));
                context.request_token = event.request_token.as_deref();
                let mut error = match self.read_back(operation, &context, deadline).await {
                    Ok(model) => return Ok(model),
                    Err(ReadBackError { error, .. }) => error,
                };

                error.message.insert_str(0, "the update was applied (`pulumi refresh` will show it); ");
                error.accepted = true;
                let is_canceled = error.kind == CloudErrorKind::Canceled;
                let model = if is_canceled { self.read_applied(operation, identifier).await } else { None };
                Err(UpdateFailure { model, unsettled: true, open_request: None, error })
            }
            Err(failure) => {
                // A failed update may be partially applied, so read the current model.
                let model = if failure.error.accepted || failure.ending == Ending::Open {
                    let cancel = self.cancel_request(operation, failure.to_cancel.as_deref(), BEST_EFFORT_TIMEOUT);
                    tokio::join!(self.with_grace(cancel), self.read_applied(operation, identifier)).1
                } else {
                    self.read_once(operation, identifier).await.ok().flatten()
                };
                let unsettled = failure.ending == Ending::Open || (model.is_none() && failure.error.accepted);
                Err(UpdateFailure { model, unsettled, open_request: failure.open_request, error: failure.error })
            }
        }
    }

    /// Shows a message, without letting an unresponsive engine delay shutdown.
    pub async fn show(&self, kind: NoticeKind, urn: &str, message: &str) {
        tokio::select! {
            biased;
            () = self.notices.show(kind, urn, message) => {}
            () = self.cancellation.cancelled() => {}
        }
    }

    pub(super) fn context<'a>(
        &'a self,
        operation: &'a Operation<'_>,
        name: &'static str,
        identifier: Option<&'a str>,
    ) -> Context<'a> {
        Context {
            type_name: operation.type_name,
            operation: name,
            identifier,
            request_token: None,
            location: &self.location,
        }
    }
}

impl<A: Api> CloudControl for Client<A> {
    fn conceal(&self, secrets: &Secrets) {
        super::tap::record_secrets(secrets);
    }

    async fn find(&self, operation: &Operation<'_>, identifier: &str) -> Result<Option<Created>, CloudError> {
        let started = Instant::now();
        let context = self.context(operation, "READ", Some(identifier));
        let deadline = started + operation.deadline.min(MAX_DEADLINE);
        let read = async {
            self.rate_limiter.acquire(rate_limit::READ).await;
            self.get(operation.type_name, identifier).await
        };
        match self.interruptible(deadline, read).await {
            Ok(Ok(found)) => found.map(Some).map_err(|reason| malformed(&context, &reason)),
            Ok(Err(error)) if error.is_gone() => Ok(None),
            Ok(Err(error)) => Err(context.request(&error)),
            Err(interrupt) => Err(read_interrupted(&context, interrupt, started.elapsed())),
        }
    }

    async fn warn(&self, urn: &str, message: &str) {
        self.show(NoticeKind::Warning, urn, message).await;
    }

    async fn warn_once(&self, urn: &str, message: &str) {
        if self.once.is_new(message) {
            self.warn(urn, message).await;
        }
    }

    async fn inform(&self, urn: &str, message: &str) {
        self.cancellation.run_until_cancelled(self.notices.show(NoticeKind::Info, urn, message)).await;
    }

    async fn debug(&self, urn: &str, message: &str) {
        self.show(NoticeKind::Debug, urn, message).await;
    }

    async fn create(
        &self,
        operation: &Operation<'_>,
        desired: &Json,
        sent: &Outline,
    ) -> (Result<Created, CreateFailure>, Receipt) {
        Creator::new(self, operation, desired, sent).run().await
    }

    async fn update(&self, operation: &Operation<'_>, identifier: &str, patch: &Json) -> Result<Model, UpdateFailure> {
        self.update_resource(operation, identifier, patch).await
    }

    async fn delete(
        &self,
        operation: &Operation<'_>,
        identifier: &str,
        create: RecordedCreate<'_>,
    ) -> Result<(), CloudError> {
        self.delete_owned(operation, identifier, create).await
    }

    async fn request_status(&self, operation: &Operation<'_>, token: &str, wait: Option<Handler>) -> Ending {
        self.ending_of(operation, token, wait).await
    }

    async fn may_read_again(&self, repeats: usize) -> bool {
        self.pause_before_reread(repeats).await
    }
}

/// Returns a random number in 0..1, so that parallel operations do not retry in lockstep.
fn random_jitter() -> f64 {
    #[allow(clippy::cast_precision_loss)] // 53 bits fit a double exactly
    let fraction = (Uuid::new_v4().as_u128() >> 75) as f64 / (1u64 << 53) as f64;
    fraction
}
