//! Fault injection rules: their syntax and validation. The engine applies them to calls.

pub(crate) mod action;
mod check;
mod glob;
pub(crate) mod replay;
mod rule;
mod span;
pub(crate) mod stage;
pub(crate) mod unreachable_rules;

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use self::action::{
    Action, CallError, Case, Discarded, Failure, FailureMode, Hang, Hook, HookStatus, Lag, Lie, Moment, Named, Part,
    PollError, Readback, Recase, Remnant, Reset, Slow, Stale, Stuck, StuckIn, Throttling, Truncate, Wait,
};
pub use self::glob::Glob;
pub use self::rule::{Operations, Per, Rule, Selector};
pub(crate) use self::rule::{full_name, short_name};
pub use self::span::Span;

/// The name of a rule.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct RuleId(Arc<str>);

impl RuleId {
    /// Creates an id from a name.
    pub fn new(name: &str) -> RuleId {
        RuleId(name.into())
    }

    /// The name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for RuleId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Serialize for RuleId {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for RuleId {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<RuleId, D::Error> {
        String::deserialize(deserializer).map(|name| RuleId::new(&name))
    }
}
