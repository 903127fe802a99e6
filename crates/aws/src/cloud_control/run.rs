//! Runs an operation to completion, retrying and adopting conflicting requests.

use std::pin::pin;
use std::time::Duration;

use lifecycle::cloud::{CloudControl as _, Ending, Event, Operation, handler_code};
use metadata::view::Operation as Handler;
use tokio::time::{Instant, sleep_until};

use super::adopt::{self, RejectedRequest, Rejection, Resolution};
use super::api::{Api, Mutation};
use super::attempt::Submission;
use super::awaiter::Awaiter;
use super::client::{Client, MAX_DEADLINE};
use super::create::ownership::ReportedResource;
use super::notices::NoticeKind;
use super::outcome::{Finished, OperationFailure, join_identifiers};
use super::retry;
use super::retry::clock::{Policy, Remaining, RetryClock};
use super::retry::neighbors::FailedRequest;
use super::retry::siblings::Sibling;
use crate::rate_limit::throttled_time;

/// The facts of one call that decide about its retries.
struct Retries<'a> {
    started: Instant,
    deadline: Instant,
    clock: RetryClock,
    /// The time that counts toward retry windows, up to the start of the current attempt.
    counted: Duration,
    /// The start of the current attempt, moved forward by the time for which that was throttled.
    counted_from: Instant,
    /// `None` unless the call is a create.
    sibling: Option<Sibling<'a>>,
}

impl Retries<'_> {
    /// The time that counts toward retry windows, including the current attempt.
    fn elapsed(&self) -> Duration {
        self.counted + self.counted_from.elapsed()
    }
}

impl<A: Api> Client<A> {
    /// Runs a mutation, adopting conflicting requests and retrying as [`Self::announce_retry`] allows.
    #[expect(clippy::result_large_err, reason = "the copy costs nothing beside a wait for AWS")]
    pub(super) async fn run(
        &self,
        operation: &Operation<'_>,
        mutation: Mutation<'_>,
        mut submission: Submission,
    ) -> Result<Finished, OperationFailure> {
        let started = Instant::now();
        let deadline = started + operation.deadline.min(MAX_DEADLINE);
        // Resources that earlier attempts reported and may have created.
        let mut earlier: Vec<ReportedResource> = Vec::new();
        let mut accepted = false;
        let journaled_token = submission.resumed.as_ref().and_then(|entry| entry.request_token.clone());
        let mut waited_for: Option<String> = None;
        let sibling = matches!(mutation, Mutation::Create { .. }).then(|| self.siblings.join());
        let clock = RetryClock::new(self.attempts);
        let mut retries = Retries { started, deadline, clock, counted: Duration::ZERO, counted_from: started, sibling };

        loop {
            let turn = self.wait_for_turn(operation, mutation, deadline).await;
            retries.counted_from = Instant::now();
            if let Some(sibling) = &mut retries.sibling {
                sibling.start_attempt();
            }
            let request_deadline = self.request_deadline(operation, mutation.handler(), deadline);
            let (result, throttled) = match turn {
                Ok(_turn) => {
                    let request =
                        self.attempt(operation, mutation, &submission, started, request_deadline, &mut earlier);
                    throttled_time::measure(pin!(request)).await
                }
                Err(failure) => (Err(failure), Duration::ZERO),
            };
            retries.counted_from += throttled;

            let mut failure = match result {
                Ok(event) => {
                    if let Some(sibling) = retries.sibling.take() {
                        sibling.succeed();
                    }
                    self.warn_about_orphans(operation, &event, &earlier).await;
                    return Ok(Finished { event, resumed: submission.resumed.is_some() });
                }
                Err(failure) => failure,
            };

            // The effects of an earlier attempt remain even if the last one is rejected.
            accepted |= failure.error.accepted;
            failure.error.accepted = accepted;
            failure.resumed = submission.resumed.is_some();

            let is_interrupted = self.cancellation.is_cancelled() || Instant::now() >= deadline;
            let rejected = RejectedRequest {
                type_name: operation.type_name,
                mutation,
                journaled_token: journaled_token.as_deref(),
            };
            let (followed, awaited) = (submission.adopted.as_deref(), waited_for.as_deref());
            let adoption = self.adoption(&rejected, &failure, deadline).await;
            match adoption.filter(|adoption| !is_interrupted && adoption.is_new(followed, awaited)) {
                Some(Resolution::Follow { request_token }) => {
                    let text = format!("following a request already in progress (request token {request_token})");
                    let text = retry::status::with_cause(text, submission.cause.as_deref());
                    self.show_status(operation, deadline, &text).await;
                    submission.adopted = Some(request_token);
                    continue;
                }
                Some(Resolution::WaitFor { event }) => {
                    waited_for.clone_from(&event.request_token);
                    let token = event.request_token.as_deref().unwrap_or_default();
                    let text = format!("waiting for another operation on the resource (request token {token})");
                    let text = retry::status::with_cause(text, submission.cause.as_deref());
                    self.show_status(operation, deadline, &text).await;
                    let handler = match event.operation.as_deref() {
                        Some("CREATE") => Handler::Create,
                        Some("DELETE") => Handler::Delete,
                        _ => Handler::Update,
                    };
                    let request_deadline = self.request_deadline(operation, handler, deadline);
                    if self.wait(&mut Awaiter::new(*event), request_deadline, None).await.is_ok() {
                        submission = submission.next();
                        continue;
                    }
                    return Err(failure.with_earlier_attempts(earlier));
                }
                None => {}
            }

            // A followed request that has expired is finished. Do not retry a create, which may have succeeded.
            let expired = submission.adopted.is_some() && failure.error.kind.is_unknown_request();
            if expired
                && mutation.identifier().is_some()
                && !is_interrupted
                && retries.clock.fail(Policy::Wait, retries.elapsed()).is_some()
            {
                submission = submission.next();
                continue;
            }

            let retry = if is_interrupted {
                None
            } else {
                self.announce_retry(operation, mutation, &mut submission, &failure, &mut retries).await
            };
            let Some((policy, next_attempt)) = retry else {
                let random_name =
                    self.records.steps.with(operation.urn, |step| step.name.as_ref()?.random(operation.urn));
                return Err(failure
                    .with_own_collision(&mut earlier, random_name.as_deref())
                    .with_earlier_attempts(earlier));
            };
            if self.interruptible(deadline, sleep_until(next_attempt)).await.is_err() || Instant::now() >= deadline {
                // The original failure is more informative than the interruption.
                return Err(failure.with_earlier_attempts(earlier));
            }

            if !failure.is_collision() {
                earlier.extend(failure.reported.take());
            }
            if policy != Policy::Wait {
                retries.counted = retries.elapsed();
            }
            submission = submission.next();
        }
    }

    /// Decides whether to retry a failure, and shows its cause if so. Returns the time of the next attempt.
    async fn announce_retry(
        &self,
        operation: &Operation<'_>,
        mutation: Mutation<'_>,
        submission: &mut Submission,
        failure: &OperationFailure,
        retries: &mut Retries<'_>,
    ) -> Option<(Policy, Instant)> {
        let code = match failure.ending {
            Ending::Failed(_) => handler_code(failure.code.as_deref().unwrap_or_default()),
            _ => failure.code.as_deref()?,
        };
        let failed = FailedRequest { operation, mutation, code, message: &failure.message, started: retries.started };
        let free_identifier = submission.name.free_identifier();
        let by_grant = self.grant_verdict(failed, failure.ending).await;
        let (policy, precondition) =
            self.resubmission(failed, failure, by_grant, free_identifier, retries.sibling.as_mut())?;
        let remaining = retries.clock.fail(policy, retries.elapsed())?;
        let now = Instant::now();
        let next_attempt = now + retries.clock.pause(policy, remaining, (self.jitter)(), failure.retry_after);
        let time = remaining.time.map(|time| time.min(retries.deadline.saturating_duration_since(now)));
        let cause = retry::status::note_cause(code, &failure.message, operation.secrets);
        let line = retry::status::retrying(Remaining { time, ..remaining }, &cause);
        submission.cause = Some(cause);
        // The cause does not wait for the read, which rarely forbids the retry.
        let ((), is_safe) =
            tokio::join!(self.show_status(operation, retries.deadline, &line), self.is_met(operation, &precondition));
        if is_safe { Some((policy, next_attempt)) } else { None }
    }

    /// Identifies the conflicting request, listing the requests in progress if necessary.
    async fn adoption(
        &self,
        rejected: &RejectedRequest<'_>,
        failure: &OperationFailure,
        deadline: Instant,
    ) -> Option<Resolution> {
        let rejection = Rejection {
            code: failure.code.as_deref().filter(|_| failure.ending == Ending::Rejected)?,
            message: &failure.message,
            request_token: failure.request_token.as_deref(),
        };
        if !rejection.is_conflict() {
            return None;
        }
        if let Some(adoption) = adopt::by_rejection(&rejection) {
            return Some(adoption);
        }
        let in_progress = self.interruptible(deadline, self.api.requests()).await.ok()?;
        in_progress.ok().and_then(|events| adopt::by_requests(&rejection, rejected, &events))
    }

    pub(super) async fn show_status(&self, operation: &Operation<'_>, deadline: Instant, text: &str) {
        let _ = self.interruptible(deadline, self.notices.show(NoticeKind::Status, operation.urn, text)).await;
    }

    /// Warns about identifiers that a create reported besides its final one.
    async fn warn_about_orphans(&self, operation: &Operation<'_>, event: &Event, earlier: &[ReportedResource]) {
        let created = event.identifier.as_deref();
        let (failed, renamed): (Vec<_>, Vec<_>) = earlier.iter().partition(|reported| reported.code.is_some());
        let failed = join_identifiers(failed, created);
        if !failed.is_empty() {
            let text = format!(
                "a failed create attempt may have left {failed} behind; check in AWS and delete it if that attempt created it"
            );
            self.warn(operation.urn, &text).await;
        }
        let renamed = join_identifiers(renamed, created);
        if !renamed.is_empty() {
            let created = created.unwrap_or_default();
            let text = format!(
                "AWS reported the identifier {renamed} before {created}, which is now in the state; check for a \
                 duplicate resource"
            );
            self.warn(operation.urn, &text).await;
        }
    }
}
