//! Computes the detailed diff between stored and new inputs.
//!
//! Only input changes count. A live value that differs from its input is not a change until a refresh stores it.

mod coexistence;
pub mod emit;
pub mod evidence;
pub mod ignore;
mod probe;
pub mod replacement;
pub mod sets;
pub mod walk;
pub mod withheld;

use std::collections::{BTreeMap, BTreeSet};

use value::Map;

use crate::model::marks::Rule;
use crate::model::requests::ChangeKind;
use crate::model::resource_type::ResourceType;

/// The recorded state that new inputs are compared with.
#[derive(Debug, Clone, Copy)]
pub struct Recorded<'a> {
    /// The inputs of the last operation, if stored.
    pub inputs: Option<&'a Map>,
    /// The outputs of the last operation.
    pub outputs: &'a Map,
    /// Write-only values may be set in AWS although the inputs lack them, as after an import.
    pub imported: bool,
    /// A program wrote the immutable inputs.
    pub written: bool,
}

/// The changes that were found.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Plan {
    /// Changed paths in Pulumi's syntax.
    pub detailed: BTreeMap<String, ChangeKind>,
    /// The state needs an update that `detailed` does not show.
    pub record_only: bool,
    /// Top-level names whose change replaces the resource.
    pub replaces: BTreeSet<String>,
    /// Changed paths that may need a replacement, depending on conditions that the schema does not state.
    pub conditional: BTreeSet<String>,
    /// The name of the tags property, if it changed.
    pub tags: Option<String>,
    /// Property transforms that failed to parse.
    pub unreadable: BTreeSet<Rule>,
    /// Whether the budget for property transforms was exhausted.
    pub rules_ended: bool,
}

impl Plan {
    /// Compares `news` with the stored state.
    pub fn new(resource_type: impl Into<ResourceType>, recorded: Recorded<'_>, news: &Map) -> Self {
        Self::of(resource_type.into(), recorded, news, true)
    }

    /// Like [`Self::new`]. `is_edit` is false if the engine's last inputs equal `news`: the program is unchanged, and
    /// only the checkpoint is out of date.
    pub fn of(resource_type: ResourceType, recorded: Recorded<'_>, news: &Map, is_edit: bool) -> Self {
        // Fast path: most resources are unchanged in a preview.
        if recorded.inputs == Some(news) {
            return Self::default();
        }
        let mut plan = walk::plan(resource_type, recorded, news, is_edit);
        replacement::replace_if_renamed(resource_type.resource, recorded.outputs, news, &mut plan);
        super::obstacles::correct_conditional(resource_type.resource, recorded.outputs, news, &mut plan);
        plan
    }

    /// Whether neither the resource nor its state needs an update.
    pub fn is_empty(&self) -> bool {
        self.detailed.is_empty() && !self.record_only
    }
}
