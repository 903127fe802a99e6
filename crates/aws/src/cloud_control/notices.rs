//! Progress messages and warnings for the engine's display.

use std::collections::HashSet;
use std::sync::{Mutex, PoisonError};

use futures_util::future::BoxFuture;
use lifecycle::cloud::Event;

/// The severity of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeKind {
    /// An ephemeral status line.
    Status,
    /// Information that stays in the output.
    Info,
    Warning,
    /// Shown only with `--debug`.
    Debug,
}

/// Deduplicates warnings within a run.
#[derive(Debug, Default)]
pub struct Once(Mutex<HashSet<String>>);

impl Once {
    /// Records a message and returns whether it is new.
    pub fn is_new(&self, text: &str) -> bool {
        let mut seen = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        !seen.contains(text) && seen.insert(text.to_owned())
    }
}

/// Shows messages on a resource in the engine's display.
pub trait Notices: Send + Sync {
    /// Shows `text` on the resource `urn`; never fails, and does nothing without an engine.
    fn show<'a>(&'a self, kind: NoticeKind, urn: &'a str, text: &'a str) -> BoxFuture<'a, ()>;

    /// Receives the progress events of an operation's own requests, so that interrupted operations can be reported.
    fn observed(&self, _urn: &str, _event: &Event) {}
}

#[cfg(test)]
mod tests {
    use super::Once;

    #[test]
    fn repeated_message_is_not_new() {
        let once = Once::default();
        let results = ["a", "b", "a", "b", "c"].map(|text| once.is_new(text));
        assert_eq!(results, [true, true, false, false, true]);
        assert!(Once::default().is_new("a"));
    }
}
