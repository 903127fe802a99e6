//! Filters and result types of the admin API.

use std::time::SystemTime;

use serde_json::{Value, json};

use crate::engine::store::Token;
use crate::model::update::SideEffect;

/// Selects resources. A field that is `None` matches everything, but changing or removing needs an identifier.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ResourceFilter {
    /// The account.
    pub account: Option<String>,
    /// The region. Global resources match any value.
    pub region: Option<String>,
    /// The CloudFormation type.
    pub type_name: Option<String>,
    /// The primary identifier.
    pub identifier: Option<String>,
}

impl ResourceFilter {
    /// Selects a resource by type and identifier in any account and region.
    pub fn one(type_name: impl Into<String>, identifier: impl Into<String>) -> ResourceFilter {
        ResourceFilter {
            type_name: Some(type_name.into()),
            identifier: Some(identifier.into()),
            ..ResourceFilter::default()
        }
    }
}

/// Selects requests.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RequestFilter {
    /// The operation status, such as `IN_PROGRESS`.
    pub status: Option<String>,
    /// The CloudFormation type.
    pub type_name: Option<String>,
}

/// Selects entries of the call log.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CallFilter {
    /// The API name of the operation.
    pub operation: Option<String>,
    /// The `TypeName` of the request.
    pub type_name: Option<String>,
    /// Matches only calls with a greater id.
    pub since: u64,
}

/// Whether an out-of-band change is validated against the schema.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Check {
    /// No validation, as with real drift.
    #[default]
    Off,
    /// The changed model must be valid.
    On,
}

/// A stored resource.
#[derive(Debug, Clone, PartialEq)]
pub struct ResourceView {
    /// The account.
    pub account: String,
    /// The region; empty for global types.
    pub region: String,
    /// The CloudFormation type.
    pub type_name: String,
    /// The primary identifier.
    pub identifier: String,
    /// The full model, including write-only values.
    pub model: Value,
    /// The creation time on the emulator's clock.
    pub created: SystemTime,
    /// The time of the last change.
    pub changed: SystemTime,
}

impl ResourceView {
    pub(crate) fn to_json(&self) -> Value {
        json!({
            "account": self.account,
            "region": self.region,
            "type": self.type_name,
            "identifier": self.identifier,
            "model": self.model,
            "created": crate::engine::lifecycle::event::timestamp(self.created),
            "changed": crate::engine::lifecycle::event::timestamp(self.changed),
        })
    }
}

/// An accepted request.
#[derive(Debug, Clone, PartialEq)]
pub struct RequestView {
    /// The request token.
    pub token: Token,
    /// The account.
    pub account: String,
    /// The region of the call.
    pub region: String,
    /// The acceptance time on the emulator's clock.
    pub accepted: SystemTime,
    /// The current ProgressEvent. Reading it here does not count as a poll.
    pub event: Value,
    /// The planned timing and outcome.
    pub plan: Value,
    /// What an update has done besides storing its model. Empty until it has succeeded.
    pub side_effects: Vec<SideEffect>,
}

impl RequestView {
    pub(crate) fn to_json(&self) -> Value {
        json!({
            "token": self.token.to_string(),
            "account": self.account,
            "region": self.region,
            "accepted": crate::engine::lifecycle::event::timestamp(self.accepted),
            "event": self.event,
            "sideEffects": self.side_effects,
        })
    }
}

/// An entry of the call log.
#[derive(Debug, Clone, PartialEq)]
pub struct CallView {
    /// The sequence number of the call, starting at 1.
    pub id: u64,
    /// The HTTP status.
    pub status: u16,
    /// The full entry, including operation, account, region, request members, `outcome`, `result`, `rules` and `retry`.
    pub entry: Value,
}
