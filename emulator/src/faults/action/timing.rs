//! Settings of faults that stall or slow down requests.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Settings of the `stuck` action.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Stuck {
    /// The status in which the request stays.
    #[serde(rename = "in")]
    pub status: StuckIn,
    /// Whether the handler's timeout still ends the request.
    pub timeout: bool,
}

/// The status of a stuck request.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum StuckIn {
    /// The handler never finishes.
    #[default]
    InProgress,
    /// The handler never starts.
    Pending,
}

/// Settings of the `slow` action.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Slow {
    /// Multiplies the duration.
    #[schemars(range(min = 0.0, max = 1000.0))]
    pub factor: f64,
    /// Overrides the type's latency class.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub class: Option<Class>,
}

impl Default for Slow {
    fn default() -> Slow {
        Slow { factor: 1.0, class: None }
    }
}

/// A range of operation durations.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Class {
    /// No delay.
    Instant,
    /// 0.2 to 1 second.
    Fast,
    /// 1 to 5 seconds.
    Normal,
    /// 10 to 60 seconds.
    Slow,
    /// 5 to 30 minutes.
    Glacial,
}
