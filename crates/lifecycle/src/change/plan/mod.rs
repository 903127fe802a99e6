//! Computes the detailed diff between stored and new inputs.
//!
//! Only input changes count. A live value that differs from its input is not a change until a refresh stores it.

mod coexistence;
pub(crate) mod emit;
pub(crate) mod evidence;
pub(crate) mod ignore;
mod probe;
pub(crate) mod replacement;
pub(crate) mod sets;
pub(crate) mod walk;
pub(crate) mod withheld;

use std::collections::{BTreeMap, BTreeSet};

use value::Map;

use crate::model::marks::Rule;
use crate::model::requests::ChangeKind;
use crate::model::resource_type::ResourceType;

/// The recorded state that new inputs are compared with.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Recorded<'a> {
    /// The inputs of the last operation, if stored.
    pub(crate) inputs: Option<&'a Map>,
    /// The outputs of the last operation.
    pub(crate) outputs: &'a Map,
    /// Write-only values may be set in AWS although the inputs lack them, as after an import.
    pub(crate) imported: bool,
    /// A program wrote the immutable inputs.
    pub(crate) written: bool,
}

/// The changes that were found.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Plan {
    /// Changed paths in Pulumi's syntax.
    pub(crate) detailed: BTreeMap<String, ChangeKind>,
    /// The state needs an update that `detailed` does not show.
    pub(crate) record_only: bool,
    /// Top-level names whose change replaces the resource.
    pub(crate) replaces: BTreeSet<String>,
    /// Changed paths that may need a replacement, depending on conditions that the schema does not state.
    pub(crate) conditional: BTreeSet<String>,
    /// The name of the tags property, if it changed.
    pub(crate) tags: Option<String>,
    /// Property transforms that failed to parse.
    pub(crate) unreadable: BTreeSet<Rule>,
    /// Whether the budget for property transforms was exhausted.
    pub(crate) rules_ended: bool,
}

impl Plan {
    /// Compares `news` with the stored state. `is_edit` is false if the engine's last inputs equal `news`: the program is unchanged, and
    /// only the checkpoint is out of date.
    pub(crate) fn of(resource_type: ResourceType, recorded: Recorded<'_>, news: &Map, is_edit: bool) -> Self {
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
    pub(crate) fn is_empty(&self) -> bool {
        self.detailed.is_empty() && !self.record_only
    }
}
