//! Settings of connection faults.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::faults::span::Span;

/// Settings of the `delay` action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Wait {
    /// The delay in real time, independent of the emulator's clock.
    #[serde(rename = "for")]
    pub lasting: Span,
}

/// Settings of the `hang` action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Hang {
    /// The real time until the connection closes. Shutdown also closes it.
    #[serde(rename = "for")]
    pub lasting: Span,
}

impl Default for Hang {
    fn default() -> Hang {
        Hang { lasting: Span::seconds(3_600) }
    }
}

/// Settings of the `reset` action.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Reset {
    /// Whether the reset happens before or after the call takes effect.
    pub when: Moment,
}

/// The timing of a connection reset.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Moment {
    /// Before the call takes effect.
    #[default]
    Before,
    /// After the call takes effect, so only the response is lost.
    After,
}

/// Settings of the `truncate` action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Truncate {
    /// The number of body bytes to send.
    pub bytes: usize,
}

impl Default for Truncate {
    fn default() -> Truncate {
        Truncate { bytes: 20 }
    }
}
