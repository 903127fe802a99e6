//! The reasons that Check gives for an input that the type lacks.
//!
//! `CheckFailure` is released with only a path and a reason, so later steps have to recognize these failures by their
//! reason. The functions that write one and those that recognize it are all here, and must change together.

const PREFIX: &str = "unknown property ";
const BEFORE_EXPLANATION: &str = ": ";

/// The reason if nothing is known about the input.
pub(crate) fn plain(path: &str) -> String {
    format!("{PREFIX}{path}")
}

/// The reason if the type has an input with a similar name.
pub(crate) fn with_suggestion(path: &str, suggestion: &str) -> String {
    format!("{PREFIX}{path}; did you mean {suggestion:?}?")
}

/// The reason if it is known why the type has no such input.
pub(crate) fn with_explanation(path: &str, explanation: &str) -> String {
    format!("{PREFIX}{path}{BEFORE_EXPLANATION}{explanation}")
}

/// Whether a reason is from [`plain`] or [`with_suggestion`]. A path that contains `": "` counts as an explanation.
pub(crate) fn is_unexplained(reason: &str) -> bool {
    reason.starts_with(PREFIX) && !reason.contains(BEFORE_EXPLANATION)
}
