//! The status lines that show why the provider retries, and for how long.
//!
//! The engine shows one status per resource, and only its first line, cut at the width of a terminal. So each line
//! starts with AWS's message.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use lifecycle::diagnostics::Secrets;
use tokio::sync::mpsc;

use super::clock::Remaining;
use crate::cloud_control::progress::one_line;

tokio::task_local! {
    static RPC: Rpc;
}

/// Redacts the secrets of an RPC from a message. Returns `None` if they are unknown.
pub(crate) type Redact = Box<dyn Fn(String) -> Option<String> + Send + Sync>;

/// The display of the RPC that the current task serves. The SDK retries API calls far below it.
struct Rpc {
    redact: Redact,
    lines: mpsc::UnboundedSender<String>,
    /// The cause of the operation's latest retry.
    cause: Mutex<Option<String>>,
}

/// Runs an RPC, and passes `show` a line for each API call that it retries, and a last one if retries have succeeded.
pub async fn reporting<T, E, F: Future<Output = ()>>(
    rpc: impl Future<Output = Result<T, E>>,
    redact: Redact,
    show: impl Fn(String) -> F,
) -> Result<T, E> {
    let (lines, mut received) = mpsc::unbounded_channel();
    let mut has_shown = false;
    let display = async {
        while let Some(line) = received.recv().await {
            has_shown = true;
            show(line).await;
        }
        std::future::pending::<(Result<T, E>, bool)>().await
    };
    let has_cause = |rpc: &Rpc| rpc.cause.lock().unwrap_or_else(PoisonError::into_inner).is_some();
    let rpc = async { (rpc.await, RPC.with(has_cause)) };
    let (result, was_resubmitted) = tokio::select! {
        biased;
        ended = RPC.scope(Rpc { redact, lines, cause: Mutex::default() }, rpc) => ended,
        ended = display => ended,
    };
    // The engine keeps showing the last status beside a finished resource. An error replaces it.
    if result.is_ok() && (has_shown || was_resubmitted) {
        show("succeeded after retrying".to_owned()).await;
    }
    result
}

/// Reports that an API call is about to be retried. Does nothing outside [`reporting`].
pub(crate) fn report_call(call: &str, code: &str, message: &str, attempts: Option<u32>) {
    let _ = RPC.try_with(|rpc| {
        let cause = cause(code, (rpc.redact)(message.to_owned()));
        let line = format!("{cause}; retrying {call}{}", limit(Remaining { time: None, attempts }));
        let earlier = rpc.cause.lock().unwrap_or_else(PoisonError::into_inner);
        let _ = rpc.lines.send(with_cause(line, earlier.as_deref()));
    });
}

/// Describes the failure for which an operation is retried. AWS's message is quoted only if `secrets` is known.
pub(in crate::cloud_control) fn note_cause(code: &str, message: &str, secrets: Option<&Secrets>) -> String {
    let message = secrets.map(|secrets| secrets.hide(message.to_owned()));
    // The RPC knows further secrets, such as the keys of secret maps.
    let in_rpc = RPC.try_with(|rpc| {
        let cause = cause(code, message.clone().and_then(&rpc.redact));
        *rpc.cause.lock().unwrap_or_else(PoisonError::into_inner) = Some(cause.clone());
        cause
    });
    in_rpc.unwrap_or_else(|_| cause(code, message))
}

/// Returns the line that announces a retry of an operation.
pub(in crate::cloud_control) fn retrying(remaining: Remaining, cause: &str) -> String {
    format!("{cause}; retrying{}", limit(remaining))
}

/// Repeats the cause of the latest retry in a status that replaces its line.
pub(in crate::cloud_control) fn with_cause(line: String, cause: Option<&str>) -> String {
    match cause {
        Some(cause) => format!("{cause}; retrying: {line}"),
        None => line,
    }
}

fn cause(code: &str, message: Option<String>) -> String {
    let message = message.map(one_line).unwrap_or_default();
    match (message.is_empty(), code.is_empty()) {
        (true, true) => "unknown error".to_owned(),
        (true, false) => one_line(code.to_owned()),
        (false, true) => message,
        (false, false) => format!("{message} ({})", one_line(code.to_owned())),
    }
}

fn limit(remaining: Remaining) -> String {
    let seconds = |time: Duration| format!("{} s", time.as_secs_f64().ceil());
    let attempts = |count: u32| format!("{count} more attempt{}", if count == 1 { "" } else { "s" });
    let limits: Vec<String> = remaining.time.map(seconds).into_iter().chain(remaining.attempts.map(attempts)).collect();
    if limits.is_empty() { String::new() } else { format!(" for up to {}", limits.join(" or ")) }
}
