//! A Cloud Control request as the provider sees it.

use std::time::{SystemTime, UNIX_EPOCH};

use serde_json::{Value as Json, json};

use crate::scenarios::histories::history::{Action, Fault};

/// Seconds until the next poll. The provider's own delay would dominate the run time.
const RETRY_AFTER: f64 = 0.15;

pub(super) struct Request {
    /// The position of its history in the stack.
    pub(super) index: usize,
    pub(super) action: Action,
    pub(super) token: String,
    /// The body of the call.
    pub(super) call: Json,
    pub(super) fault: Option<Fault>,
    pub(super) id: Option<String>,
    /// `None` until the handler has run.
    pub(super) outcome: Option<Outcome>,
    /// It stays in progress, whatever its outcome.
    pub(super) is_stalled: bool,
    /// Seconds since the epoch.
    pub(super) time: f64,
}

pub(super) enum Outcome {
    Succeeded,
    /// With a code and a message.
    Failed(String, String),
    Canceled,
}

impl Request {
    /// The current progress event.
    pub(super) fn event(&self) -> Json {
        match self.outcome.as_ref().filter(|_| !self.is_stalled) {
            None => self.event_with("IN_PROGRESS"),
            Some(Outcome::Succeeded) => self.event_with("SUCCESS"),
            Some(Outcome::Canceled) => self.event_with("CANCEL_COMPLETE"),
            Some(Outcome::Failed(code, message)) => {
                let mut event = self.event_with("FAILED");
                (event["ErrorCode"], event["StatusMessage"]) = (json!(code), json!(message));
                event
            }
        }
    }

    pub(super) fn event_with(&self, status: &str) -> Json {
        let mut event = json!({
            "TypeName": self.call["TypeName"], "RequestToken": self.token, "OperationStatus": status,
            "Operation": self.action.word().to_uppercase(), "EventTime": self.time, "RetryAfter": now() + RETRY_AFTER,
        });
        if let Some(id) = &self.id {
            event["Identifier"] = json!(id);
        }
        event
    }
}

#[allow(clippy::disallowed_methods, reason = "the provider compares RetryAfter with the real clock")]
pub(super) fn now() -> f64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs_f64()
}
