//! Misbehavior on demand: rules that make calls fail, operations end badly and reads lie.
//!
//! Every place at which rules are asked is inside the transaction of the call, so that their counters last as the state
//! does, and every draw depends on content, so that runs repeat exactly however calls are interleaved.
//!
//! | module | what is in it |
//! |---|---|
//! | this one | what a rule is asked about, and what it can answer |
//! | [`rule`], [`action`], [`glob`], [`span`] | rules as people write them |
//! | [`check`] | whether they can be followed |
//! | [`stage`] | when rules are asked, and which actions act then |
//! | [`rules`] | the rules in force with their counters, and which of them fire |
//! | [`bucket`] | token buckets of throttling rules |
//! | [`front`] | calls that are refused |
//! | [`outcome`] | requests that do not go as planned |
//! | [`reading`] | reads that do not show what there is |
//! | [`vain`] | rules that can never fire |
//! | [`wire`] | what happens to connections |
//! | [`replay`] | rules that do again what a log says |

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
use std::time::{Duration, SystemTime};

pub use action::{
    Action, CallError, Case, Discarded, Failure, FailureMode, Hang, Hook, HookStatus, Lag, Lie, Moment, Named, Part,
    PollError, Readback, Recase, Remnant, Reset, Slow, Stale, Stuck, StuckIn, Throttling, Truncate, Wait,
};
pub use glob::Glob;
pub use rule::{Operations, Per, Rule, Selector};
pub(crate) use rule::{full_name, short_name};
use serde::{Deserialize, Serialize};
pub use span::Span;

use crate::api::error::ApiError;
use crate::api::handler_error::Matter;
use crate::api::scope::Scope;
use crate::entropy::Digest;

/// The name of a rule.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct RuleId(Arc<str>);

impl RuleId {
    /// A rule of this name.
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
