//! Runs one attempt of an operation: journals, submits and polls a single request.

use std::time::Duration;

use lifecycle::cloud::{CloudControl as _, CloudErrorKind, Ending, Event, Operation, Status};
use serde_json::Value as Json;
use tokio::time::{Instant, sleep_until, timeout};
use uuid::Uuid;

use super::api::{Api, Mutation};
use super::awaiter::{Awaiter, End};
use super::client::Client;
use super::create::name_check::NameCheck;
use super::create::ownership::{ReportedResource, is_same_resource};
use super::failure::Context;
use super::outcome::{Interrupt, OperationFailure, interrupted};
use crate::journal::Entry;
use crate::journal::entry::next_token;

/// How long to wait for a pending submission after an interruption, so that its resource is not orphaned.
const SUBMIT_GRACE: Duration = Duration::from_millis(400);

/// The request to submit or follow.
pub(super) struct Submission {
    /// The idempotency token.
    client_token: String,
    /// The token of a request in progress to follow instead of submitting.
    pub(super) adopted: Option<String>,
    /// The journal entry that the client token comes from.
    pub(super) resumed: Option<Entry>,
    /// The outline of a create's inputs, for the journal.
    sent: Option<Json>,
    /// The result of the read before a create.
    pub(super) name: NameCheck,
    /// The failure that led to the latest retry, which every status repeats.
    pub(super) cause: Option<String>,
}

/// The operation whose progress is reported and, for a create, journaled.
pub(super) struct Watch<'a> {
    pub(super) operation: &'a Operation<'a>,
    pub(super) mutation: Mutation<'a>,
    pub(super) started: Instant,
    pub(super) cause: Option<&'a str>,
}

impl Submission {
    /// Returns the first submission of an update or delete.
    pub(super) fn new() -> Self {
        Self::of_create(None, None, NameCheck::Unknown)
    }

    /// Returns the first submission of a create, which reuses the token of a resumed one.
    pub(super) fn of_create(resumed: Option<Entry>, sent: Option<Json>, name: NameCheck) -> Self {
        let client_token = match &resumed {
            Some(entry) => entry.client_token.clone(),
            None => Uuid::new_v4().to_string(),
        };
        Self { client_token, adopted: None, resumed, sent, name, cause: None }
    }

    /// Returns a retry with a new client token.
    pub(super) fn next(self) -> Self {
        Self { client_token: next_token(&self.client_token), adopted: None, resumed: None, ..self }
    }
}

impl<A: Api> Client<A> {
    /// Submits a request and waits for it. Superseded identifiers of a create are appended to `earlier`.
    #[expect(clippy::result_large_err, reason = "the copy costs nothing beside a wait for AWS")]
    pub(super) async fn attempt(
        &self,
        operation: &Operation<'_>,
        mutation: Mutation<'_>,
        submission: &Submission,
        started: Instant,
        deadline: Instant,
        earlier: &mut Vec<ReportedResource>,
    ) -> Result<Event, OperationFailure> {
        let context = self.context(operation, mutation.name(), mutation.identifier());
        if let Err(interrupt) = self.interruptible(deadline, self.rate_limiter.acquire(mutation.call())).await {
            return Err(self.not_started(operation, mutation, interrupt, "the AWS rate limit"));
        }

        if let Mutation::Create { desired } = mutation
            && submission.adopted.is_none()
        {
            self.journal_create(operation, desired, submission);
        }

        let sent = Instant::now();
        let mut submit = std::pin::pin!(async {
            match &submission.adopted {
                Some(request_token) => Ok(Event::in_progress(request_token)),
                None => self.api.submit(operation.type_name, mutation, &submission.client_token).await,
            }
        });
        let (first, interrupt) = match self.interruptible(deadline, submit.as_mut()).await {
            Ok(response) => (response, None),
            // AWS may already have accepted the request, and only the response identifies it.
            Err(interrupt) => match timeout(SUBMIT_GRACE, submit).await {
                Ok(response) => (response, Some(interrupt)),
                Err(_) => {
                    return Err(OperationFailure::without_event(interrupted(
                        &context,
                        interrupt,
                        started.elapsed(),
                        None,
                    )));
                }
            },
        };
        let first = first.map_err(|error| OperationFailure {
            code: error.code().map(str::to_owned),
            message: error.message.clone(),
            ending: error.ending(),
            request_token: error.request_token.clone(),
            ..OperationFailure::without_event(context.request(&error))
        })?;

        let mut awaiter = match submission.adopted {
            Some(_) => Awaiter::new(first),
            None => Awaiter::of_submission(first, sent.elapsed()),
        };
        let watch = Watch { operation, mutation, started, cause: submission.cause.as_deref() };
        self.record_event(&watch, awaiter.last());
        let end = match interrupt {
            Some(interrupt) => Err(interrupt),
            None => self.wait(&mut awaiter, deadline, Some(&watch)).await,
        };
        if let Err(interrupt) = end {
            self.wind_down(&watch, submission, &mut awaiter, interrupt, deadline).await;
        }

        // A final status takes precedence over an interruption, for example of the poll for hook results.
        let end = end.or_else(|interrupt| End::of(&awaiter.last().status).ok_or(interrupt));
        let (event, superseded) = awaiter.into_last();
        if let (Mutation::Create { .. }, Some(current)) = (mutation, &event.identifier) {
            let others = superseded.into_iter().filter(|before| !is_same_resource(before, current));
            earlier.extend(others.map(|identifier| ReportedResource { identifier, ..ReportedResource::default() }));
        }

        let context = Context {
            identifier: event.identifier.as_deref().or(mutation.identifier()),
            request_token: event.request_token.as_deref(),
            ..context
        };
        let ending = if matches!(end, Ok(End::Failed | End::Canceled)) { Ending::of(&event) } else { Ending::Open };
        let mut to_cancel = None;
        let mut error = match end {
            Ok(End::Succeeded) => {
                self.warn_about_hooks(operation, &event).await;
                return Ok(event);
            }
            Ok(End::Failed) => context.event(&event),
            Ok(End::Canceled) => context.other(
                CloudErrorKind::Canceled,
                format!(
                    "operation {} was canceled in AWS; changes made so far were not rolled back",
                    context.operation
                ),
            ),
            Ok(End::UnknownStatus) => context.other(
                CloudErrorKind::Malformed,
                format!("unknown status {:?}: the outcome of the operation is unknown", event.status.name()),
            ),
            Ok(End::NoToken) => context
                .other(CloudErrorKind::Malformed, "missing request token: the operation started but cannot be tracked"),
            Ok(End::Lost(error)) => {
                let mut lost = context.request(&error);
                lost.message.insert_str(0, "getting resource request status: ");
                lost
            }
            Err(interrupt) => {
                if interrupt == Interrupt::DeadlinePassed {
                    // The caller cancels the request while it reads the resource.
                    to_cancel.clone_from(&event.request_token);
                }
                interrupted(&context, interrupt, started.elapsed(), Some(event.status.name()))
            }
        };
        error.accepted = true;

        let failed = event.status == Status::Failed;
        let code = event.code.filter(|_| failed);
        let message = event.message.unwrap_or_default();
        let reported = event.identifier.filter(|_| matches!(mutation, Mutation::Create { .. })).map(|identifier| {
            ReportedResource {
                // An empty code marks a failure that has none.
                code: failed.then(|| code.clone().unwrap_or_default()),
                message: message.clone(),
                identifier,
            }
        });
        let retry_after = event.retry_after;
        Err(OperationFailure {
            ending,
            reported,
            retry_after,
            code,
            message,
            to_cancel,
            open_request: event.request_token.filter(|_| ending == Ending::Open),
            ..OperationFailure::without_event(error)
        })
    }

    /// The failure of an attempt that was interrupted before its request, while it waited for `awaited`.
    pub(super) fn not_started(
        &self,
        operation: &Operation<'_>,
        mutation: Mutation<'_>,
        interrupt: Interrupt,
        awaited: &str,
    ) -> OperationFailure {
        let context = self.context(operation, mutation.name(), mutation.identifier());
        let error = match interrupt {
            Interrupt::Canceled => context.not_started(),
            Interrupt::DeadlinePassed => context.other(
                CloudErrorKind::NotStarted,
                format!("operation {} timed out waiting for {awaited}", context.operation),
            ),
        };
        OperationFailure { ending: Ending::Rejected, ..OperationFailure::without_event(error) }
    }

    /// Journals a create before its request is sent.
    fn journal_create(&self, operation: &Operation<'_>, desired: &str, submission: &Submission) {
        if !self.records.journal.is_on() {
            return;
        }
        let mut entry = submission.resumed.clone().unwrap_or_else(|| {
            let Operation { urn, type_name, .. } = operation;
            let mut entry = Entry::new(urn, type_name, &submission.client_token, desired, self.records.journal.now());
            entry.account.clone_from(&self.location.account);
            entry.sent.clone_from(&submission.sent);
            entry
        });
        entry.name = self.records.steps.with(&entry.urn, |step| step.name.as_ref()?.generated()).or(entry.name);
        self.records.journal.begin(entry);
    }

    /// Forwards an event to the observer and, for a create, to the journal.
    pub(super) fn record_event(&self, watch: &Watch<'_>, event: &Event) {
        self.notices.observed(watch.operation.urn, event);
        if let Mutation::Create { .. } = watch.mutation {
            let (token, identifier) = (event.request_token.as_deref(), event.identifier.as_deref());
            self.records.journal.note(watch.operation.urn, token, identifier);
        }
    }

    /// Tries to cancel the request within `grace`.
    pub(super) async fn cancel_request(&self, operation: &Operation<'_>, request_token: Option<&str>, grace: Duration) {
        if let Some(token) = request_token
            && let Ok(Err(error)) = timeout(grace, self.api.cancel(token)).await
        {
            // The message can be logged only if its secrets are known.
            let message = operation.secrets.map(|secrets| secrets.hide(error.message));
            tracing::debug!(call = error.call, message, "failed to cancel the request");
        }
    }

    /// Waits for `future`, but not past the deadline or cancellation.
    pub(super) async fn interruptible<T>(
        &self,
        deadline: Instant,
        future: impl Future<Output = T>,
    ) -> Result<T, Interrupt> {
        tokio::select! {
            biased;
            () = self.cancellation.cancelled() => Err(Interrupt::Canceled),
            response = future => Ok(response),
            () = sleep_until(deadline) => Err(Interrupt::DeadlinePassed),
        }
    }

    /// Warns about failed hooks in WARN mode.
    async fn warn_about_hooks(&self, operation: &Operation<'_>, event: &Event) {
        let failed_hooks = event.hooks.iter().filter(|hook| hook.failed() && hook.failure_mode == "WARN");
        let lines: Vec<String> = failed_hooks
            .map(|hook| match operation.secrets {
                Some(secrets) => {
                    format!("hook {} failed in WARN mode: {}", hook.name, secrets.hide(hook.message.clone()))
                }
                None => format!("hook {} failed in WARN mode", hook.name),
            })
            .collect();
        if !lines.is_empty() {
            self.warn(operation.urn, &lines.join("\n")).await;
        }
    }
}
