//! The last requests of an interrupted wait.
//!
//! The engine's first Ctrl-C sends Cancel and then waits for the running steps. The journal may be gone by the next run,
//! as on a build machine, so an accepted create is followed until its resource can be recorded in the state. A signal or
//! the deadline ends that wait too.

use std::time::Duration;

use lifecycle::cloud::Event;
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::api::{Api, Mutation};
use super::attempt::{Submission, Watch};
use super::awaiter::{Awaiter, End, Step};
use super::client::Client;
use super::create::name_check::NameCheck;
use super::create::ownership::{Provenance, ReportedResource};
use super::model;
use super::notices::NoticeKind;
use super::outcome::Interrupt;

/// The timeout of the status line, the final poll and CancelResourceRequest after an interruption.
const CANCEL_GRACE: Duration = Duration::from_millis(400);

impl<A: Api> Client<A> {
    /// Follows a create until it can be recorded. After Cancel, also cancels the request in AWS, unless a later run
    /// can use its final status to prove ownership.
    pub(super) async fn wind_down(
        &self,
        watch: &Watch<'_>,
        submission: &Submission,
        awaiter: &mut Awaiter,
        interrupt: Interrupt,
        deadline: Instant,
    ) {
        self.until_shutdown(deadline, self.follow(watch, submission, awaiter)).await;
        let Event { status, request_token, identifier, .. } = awaiter.last().clone();
        let Some(token) = request_token.filter(|_| End::of(&status).is_none()) else { return };
        // Only the final status shows whether an explicit name was still free, and a canceled request has none.
        let is_free = submission.name.free_identifier().is_some();
        let unproven = !is_free && identifier.is_some_and(|identifier| self.is_unproven(watch, &identifier));
        let poll = async {
            if unproven && let Ok(Ok(event)) = timeout(CANCEL_GRACE, self.api.status(&token)).await {
                self.record_event(watch, &event);
                awaiter.observe(event);
            }
        };
        let must_finish = is_free || (unproven && self.records.journal.can_resume(watch.operation.urn));
        let cancels = interrupt == Interrupt::Canceled && !must_finish;
        tokio::join!(poll, self.cancel_request(watch.operation, cancels.then_some(token.as_str()), CANCEL_GRACE));
    }

    /// Polls a create until it ends or has an identifier that is provably ours. After a name check there is no wait:
    /// a free name is already proof, and a taken one is probably another resource's.
    async fn follow(&self, watch: &Watch<'_>, submission: &Submission, awaiter: &mut Awaiter) {
        if !matches!(watch.mutation, Mutation::Create { .. }) || submission.name != NameCheck::Unknown {
            return;
        }
        let mut is_announced = false;
        while awaiter.last().identifier.as_deref().is_none_or(|identifier| self.is_unproven(watch, identifier)) {
            let Step::Poll { after } = awaiter.next((self.jitter)()) else { return };
            let Some(token) = awaiter.last().request_token.clone() else { return };
            if !std::mem::replace(&mut is_announced, true) {
                let text = "waiting until the new resource can be recorded; interrupt again to stop now";
                let _ = timeout(CANCEL_GRACE, self.notices.show(NoticeKind::Status, watch.operation.urn, text)).await;
            }
            sleep(after).await;
            let polled_at = Instant::now();
            match self.api.status(&token).await {
                Ok(event) => {
                    self.record_event(watch, &event);
                    awaiter.observe(event);
                }
                Err(error) => awaiter.poll_failed(error, polled_at.elapsed()),
            }
        }
    }

    /// Whether the request is a create whose identifier could be another resource's.
    fn is_unproven(&self, watch: &Watch<'_>, identifier: &str) -> bool {
        let Mutation::Create { desired } = watch.mutation else { return false };
        let reported = ReportedResource::running(identifier);
        model::parse(desired)
            .is_ok_and(|desired| self.claim(watch.operation, &reported, &desired, None) != Provenance::Ours)
    }

    /// Waits for `future` in spite of Cancel, but not past the deadline or a signal.
    async fn until_shutdown<T>(&self, deadline: Instant, future: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            () = self.shutdown.cancelled() => None,
            () = sleep_until(deadline) => None,
            output = future => Some(output),
        }
    }
}
