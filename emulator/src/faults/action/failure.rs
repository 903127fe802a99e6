//! Settings of handler failures.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::handler_error::HandlerErrorCode;
use crate::faults::rule::fraction;

/// Settings of the `fail` action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Failure {
    /// The handler error code.
    pub code: HandlerErrorCode,
    /// The fraction of the duration after which the request fails, from 0 to 1.
    #[serde(default = "half", deserialize_with = "fraction")]
    pub at: f64,
    /// The message. Defaults to the code's standard message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Whether to append the service name, status code and request ID to the message.
    #[serde(default)]
    pub service: bool,
    /// The changes that remain applied after the failure.
    #[serde(default)]
    pub left: Remnant,
    /// Whether the FAILED event includes the identifier.
    #[serde(default)]
    pub identifier: Named,
}

impl Failure {
    /// Creates a failure that occurs halfway and applies no changes.
    pub fn new(code: HandlerErrorCode) -> Failure {
        let (left, identifier) = (Remnant::Nothing, Named::AsReal);
        Failure { code, at: half(), message: None, service: false, left, identifier }
    }
}

/// The changes that remain applied after a failed operation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Remnant {
    /// No changes.
    #[default]
    Nothing,
    /// All requested changes.
    Everything,
    /// Some of the top-level properties.
    Part(Part),
}

/// A partially applied operation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Part {
    /// The fraction of changed top-level properties to apply, besides identifiers and read-only ones.
    #[serde(deserialize_with = "fraction")]
    pub fraction: f64,
    /// The value of the resource's status property, if the type has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<String>,
}

impl Default for Part {
    fn default() -> Part {
        Part { fraction: half(), status: None }
    }
}

/// Whether a FAILED event includes the identifier.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Named {
    /// Only if the caller chose it, or the request ran long enough to reveal a generated one.
    #[default]
    AsReal,
    /// Always, even if the resource does not exist.
    Ghost,
    /// Never.
    Nobody,
}

/// Settings of the `already-exists-lie` action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Lie {
    /// The fraction of the duration after which the failure is reported.
    #[serde(default = "one", deserialize_with = "fraction")]
    pub at: f64,
}

fn half() -> f64 {
    0.5
}

fn one() -> f64 {
    1.0
}
