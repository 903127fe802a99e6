//! Settings of faults that make reads differ from what was written, and of `reject-readback`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::faults::span::Span;

/// Settings of the `not-found-after-create` action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Lag {
    /// The emulator time after SUCCESS during which reads miss the resource.
    #[serde(rename = "for")]
    pub lasting: Span,
    /// The minimum number of reads that miss the resource, even after `for` has passed.
    pub reads: u32,
    /// The emulator time after SUCCESS during which lists omit the resource.
    pub list_for: Span,
}

impl Default for Lag {
    fn default() -> Lag {
        Lag { lasting: Span::seconds(2), reads: 0, list_for: Span::default() }
    }
}

/// Settings of the `stale-read` action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub struct Stale {
    /// The emulator time after SUCCESS during which reads return the previous model.
    #[serde(rename = "for")]
    pub lasting: Span,
}

impl Default for Stale {
    fn default() -> Stale {
        Stale { lasting: Span::seconds(2) }
    }
}

/// Settings of the `drop` action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Discarded {
    /// The properties to ignore, such as `/properties/Tags`.
    pub paths: Vec<String>,
}

/// Settings of the `reject-readback` action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Readback {
    /// A property such as `/properties/Name`. Updates are rejected if the patched model contains it.
    pub path: String,
}

/// Settings of the `recase` action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Recase {
    /// The properties to convert, such as `/properties/Rules/*/Protocol`.
    pub paths: Vec<String>,
    /// The target case.
    pub to: Case,
}

/// A letter case.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Case {
    /// Uppercase.
    Upper,
    /// Lowercase.
    Lower,
}
