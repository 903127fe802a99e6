//! Settings of faults that reject calls.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::error::Code;

/// Settings of the `throttle` action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Throttling {
    /// The message. Defaults to `Rate exceeded`; AWS sometimes sends an empty one.
    pub message: String,
    /// Average calls per second for each operation, account and region. If omitted, every call is rejected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<f64>,
    /// The burst size. Defaults to the rate, but at least 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub burst: Option<f64>,
}

impl Default for Throttling {
    fn default() -> Throttling {
        Throttling { message: "Rate exceeded".to_owned(), rate: None, burst: None }
    }
}

impl Throttling {
    /// A burst below 1 would reject every call.
    pub(crate) fn default_burst(rate: f64) -> f64 {
        rate.max(1.0)
    }
}

/// Settings of the `error` action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CallError {
    /// The error code.
    pub code: Code,
    /// The HTTP status. Defaults to the code's status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 400, max = 599))]
    pub status: Option<u16>,
    /// The message. Defaults to the AWS message for the code, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
}

/// Settings of the `poll-error` action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct PollError {
    /// The error code. Defaults to ThrottlingException.
    pub code: Code,
    /// The HTTP status. Defaults to the code's status.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 400, max = 599))]
    pub status: Option<u16>,
    /// The message. Defaults to the AWS message for the code, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
}

impl Default for PollError {
    fn default() -> PollError {
        PollError { code: Code::Throttling, status: None, message: None }
    }
}
