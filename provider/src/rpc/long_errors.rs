//! Delivers an error that is too long for a gRPC status.
//!
//! No part of such an error stays in the status. Any cut could join two blocks of commands, or part a command from its
//! caution, so the whole text goes to the engine's log, which has no limit.

use aws::cloud_control::tap;
use protocol::status::{Detail, detail};
use tonic::Status;
use value::Urn;

use super::{Provider, status, subject};

/// The message is sent in a header, and peers drop an oversized status together with its code.
const MAX_MESSAGE_BYTES: usize = 4096;

impl Provider {
    /// Runs a call whose error is already redacted. `about` is its URN, if it has one.
    pub(super) async fn delivering<T>(
        &self,
        about: &str,
        call: impl Future<Output = Result<T, Status>>,
    ) -> Result<T, Status> {
        match call.await {
            Err(error) if is_too_long(&error) => Err(Box::pin(self.deliver(about, error)).await),
            result => result,
        }
    }

    async fn deliver(&self, about: &str, error: Status) -> Status {
        let urn = if Urn::parse(about).is_ok() { about } else { "" };
        let run = self.run();
        let text = run.configured.secrets().hide(subject::named(urn, error.message()));
        tap::record_message("error", &text);
        match run.operations.run_until_cancelled(self.engine.error(urn, &text)).await {
            Some(true) => pointer(error),
            Some(false) | None => printed(error, &text),
        }
    }
}

/// For a caller that cannot wait for the engine.
pub(super) fn fit(error: Status) -> Status {
    if !is_too_long(&error) {
        return error;
    }
    let text = error.message().to_owned();
    printed(error, &text)
}

/// The engine shows the descriptions of missing keys instead of the message.
fn is_too_long(error: &Status) -> bool {
    error.message().len() > MAX_MESSAGE_BYTES && !matches!(detail(error), Some(Detail::MissingKeys(_)))
}

/// The engine also shows what a plugin prints.
fn printed(error: Status, text: &str) -> Status {
    tracing::error!("{text}");
    pointer(error)
}

fn pointer(error: Status) -> Status {
    let length = error.message().len();
    status::with_message(
        &error,
        format!("the provider has printed this error separately, because it has {length} bytes"),
    )
}
