//! Polls a request until it ends, and shows its progress.

use std::sync::Arc;

use lifecycle::cloud::{CommonCode, Operation};
use tokio::time::{Instant, sleep};

use super::api::Api;
use super::attempt::Watch;
use super::awaiter::{Awaiter, End, Step};
use super::client::Client;
use super::notices::NoticeKind;
use super::outcome::Interrupt;
use super::progress::Progress;
use super::{backoff, retry};
use crate::rate_limit::{self, throttled_time};

impl<A: Api> Client<A> {
    /// Polls until the request ends. `watch` is `None` when waiting for another operation's request.
    pub(super) async fn wait(
        &self,
        awaiter: &mut Awaiter,
        deadline: Instant,
        watch: Option<&Watch<'_>>,
    ) -> Result<End, Interrupt> {
        let mut progress = match watch {
            Some(Watch { cause: Some(_), started, .. }) => Progress::after_line(started.elapsed()),
            _ => Progress::default(),
        };
        let mut is_throttled = false;
        let (waits, started) = (self.waits.clone(), Instant::now());

        loop {
            // Every wait holds a clone of `waits`; the client's own reference is not one of them.
            let max_delay = backoff::max_poll_delay(started.elapsed(), Arc::strong_count(&waits) - 1);
            let after = match awaiter.next_within((self.jitter)(), max_delay) {
                Step::Done(end) => return Ok(end),
                Step::Poll { after } => after,
            };

            let line = watch.and_then(|watch| {
                let Operation { secrets, .. } = watch.operation;
                let line = progress.line(watch.started.elapsed(), watch.mutation.name(), awaiter.last(), *secrets)?;
                Some(retry::status::with_cause(line, watch.cause))
            });
            let pause = async {
                let mut pause = std::pin::pin!(sleep(after));
                if let (Some(watch), Some(line)) = (watch, &line) {
                    // A slow engine must not delay polling.
                    tokio::select! {
                        biased;
                        () = pause.as_mut() => {}
                        () = self.notices.show(NoticeKind::Status, watch.operation.urn, line) => {}
                    }
                }
                pause.await;
                self.rate_limiter.acquire(rate_limit::POLL).await;
            };
            self.interruptible(deadline, pause).await?;
            if std::mem::take(&mut is_throttled) {
                throttled_time::add(after);
            }

            let Some(token) = awaiter.last().request_token.clone() else { return Ok(End::NoToken) };
            let polled_at = Instant::now();
            match self.interruptible(deadline, self.api.status(&token)).await? {
                Ok(event) => {
                    if let Some(watch) = watch {
                        self.record_event(watch, &event);
                    }
                    awaiter.observe(event);
                }
                Err(error) => {
                    is_throttled = error.code().is_some_and(|code| CommonCode::of(code) == CommonCode::Throttled);
                    awaiter.poll_failed(error, polled_at.elapsed());
                }
            }
        }
    }
}
