//! The stored record of a resource.

use serde::{Deserialize, Serialize};

use crate::entropy::Digest;
use crate::faults::RuleId;

/// A resource's serialized model and index keys.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Resource {
    /// The primary identifier.
    pub(crate) identifier: Box<str>,
    /// The whole model as compact JSON, write-only values included.
    pub(crate) model: Box<str>,
    /// A digest of the values of each additional identifier, `None` where the model lacks one. `Core::record` may
    /// append the digest of the unique key.
    pub(crate) additional: Box<[Option<Digest>]>,
    /// A digest of the list handler's required properties, if the model has all of them as strings or booleans.
    pub(crate) list_key: Option<Digest>,
    /// Unix milliseconds on the emulator's clock.
    pub(crate) created: u64,
    /// The time of the last change.
    pub(crate) changed: u64,
    /// The position in creation order, by which lists are sorted.
    pub(crate) sequence: u64,
    /// The state version of the last change.
    pub(crate) version: u64,
    #[serde(rename = "haunted")]
    pub(crate) read_lag: Option<Box<ReadLag>>,
}

/// A resource to insert. The store adds the sequence number, version and timestamps.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct NewResource {
    pub(crate) identifier: Box<str>,
    pub(crate) model: Box<str>,
    pub(crate) additional: Box<[Option<Digest>]>,
    pub(crate) list_key: Option<Digest>,
    #[serde(rename = "haunted")]
    pub(crate) read_lag: Option<Box<ReadLag>>,
}

/// Simulated eventual consistency. Times are milliseconds: relative to the request's end in a plan, and absolute on a
/// resource.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct ReadLag {
    /// GetResource misses the resource until this time.
    pub(crate) missing_until: u64,
    /// The minimum number of further GetResource calls that miss it.
    pub(crate) missing_reads: u32,
    /// ListResources omits it until this time.
    pub(crate) unlisted_until: u64,
    /// Reads return `stale` until this time.
    pub(crate) stale_until: u64,
    /// The previous model.
    pub(crate) stale: Option<Box<str>>,
    /// The rule that caused the lag.
    #[serde(default)]
    pub(crate) rule: Option<RuleId>,
}

impl ReadLag {
    /// Converts relative times to absolute ones.
    pub(crate) fn from(self, at: u64) -> ReadLag {
        let moved = |time: u64| if time == 0 { 0 } else { at.saturating_add(time) };
        ReadLag {
            missing_until: moved(self.missing_until),
            unlisted_until: moved(self.unlisted_until),
            stale_until: moved(self.stale_until),
            ..self
        }
    }
}
