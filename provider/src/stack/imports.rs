//! Recognizes an import, and follows its state until the first program has run.
//!
//! The inputs of an import are not the user's yet, so Read marks them. Once the engine's copy of the inputs lacks that mark,
//! a program has run since the import.

use aws::clock;
use lifecycle::model::existence;
use lifecycle::model::requests::ReadRequest;
use lifecycle::operations::advice;
use lifecycle::state::checkpoint;
use lifecycle::state::stored::annotations::{self, Annotations, Takeover};
use lifecycle::state::stored::first_program;
use lifecycle::state::stored::listed::{self, Lists};
use value::{Map, Urn};

use super::{Entry, Stack};
use crate::resources::Kind;

/// Whether a Read has neither a checkpoint nor inputs.
pub(crate) fn is_import(read: &ReadRequest) -> bool {
    read.properties.as_ref().and_then(checkpoint::inputs).is_none() && read.inputs.as_ref().is_none_or(Map::is_empty)
}

/// Whether a Read is for an entry of the state. A `get` sends its arguments as both the state and the inputs.
pub(crate) fn reads_entry(read: &ReadRequest) -> bool {
    read.properties != read.inputs && read.properties.as_ref().is_some_and(|outputs| !outputs.is_empty())
}

/// Removes the marks from the new inputs of a Diff. After a refresh, those are the engine's stored inputs.
///
/// Returns whether they are those of an import.
pub(crate) fn unmark(news: &mut Map) -> bool {
    listed::unmark(news);
    annotations::unmark_import_inputs(news)
}

/// Completes the inputs that the converter has supplied.
pub(crate) fn restore_secrets(annotations: &Annotations, outputs: &Map, inputs: &mut Map) {
    if let Some(Takeover::Converted(_)) = annotations.takeover {
        first_program::restore_secrets(inputs, outputs);
    }
}

/// Whether [`take_annotations`] needs the engine's inputs to complete the checkpoint of a converted resource, or to
/// verify a shared list.
pub(crate) fn needs_engine_inputs(kind: Kind, outputs: &Map) -> bool {
    annotations::has_assumed_paths(outputs)
        || matches!(kind, Kind::Standard(it) if !listed::unverified(it.cfn_type(), outputs).is_empty())
}

/// Takes the annotations off a stored resource, and ends its import if a program has run. `inputs` is the engine's copy.
pub(crate) fn take_annotations(kind: Kind, outputs: &mut Map, inputs: Option<&mut Map>) -> Annotations {
    let mut taken = Annotations::take(outputs, clock::now());
    let Some(inputs) = inputs else { return taken };
    let listed = listed::unmark(inputs);
    if annotations::unmark_import_inputs(inputs) {
        restore_secrets(&taken, outputs, inputs);
        return taken;
    }
    // A program has run since the import, and the engine has its inputs.
    match (taken.takeover.take(), kind) {
        (Some(Takeover::Converted(paths)), _) => paths.fill(outputs, inputs),
        (Some(Takeover::Import), Kind::Standard(it)) => *outputs = annotations::claimed_import(it, outputs, inputs),
        _ => {}
    }
    if let (Kind::Standard(it), Some(listed)) = (kind, listed) {
        Lists { cfn_type: it.cfn_type(), outputs }.verify_by(inputs, listed);
    }
    taken
}

/// In the first run after a conversion, takes the values that the converter could not supply from the program.
pub(crate) fn assume_program_values(annotations: &Annotations, outputs: &mut Map, news: &Map) {
    if let Some(Takeover::Converted(paths)) = &annotations.takeover {
        paths.fill(outputs, news);
    }
}

impl Stack<'_> {
    /// The warning for an import that has found nothing. The engine only reports that the id does not exist.
    pub(crate) fn nothing_to_import(self, kind: Kind, id: &str) -> Option<String> {
        let (type_name, format) = match kind {
            Kind::Standard(it) => (it.cfn_type(), format!("; its id is the `{}`", advice::id_format(it.resource))),
            Kind::Extension(_) => (id.split(['#', '|']).next()?, String::new()),
            Kind::Custom | Kind::Object => return None,
        };

        let region = if self.settings.is_region_secret { "the provider's region" } else { self.region };
        let place = match (existence::is_global(type_name), self.account) {
            (false, Some(account)) => format!("{region}, account {account}"),
            (false, None) => region.to_owned(),
            (true, Some(account)) => format!("account {account}"),
            (true, None) => "the provider's account".to_owned(),
        };
        Some(format!("found no {type_name} in {place}{format}"))
    }

    /// Returns the entry for a resource that an import has found, and records the time of the import in its outputs.
    pub(super) fn imported_entry(self, kind: Kind, urn: &Urn, id: &str, outputs: &mut Map) -> Entry {
        let mut entry = self.new_entry(kind, urn, id, outputs);
        if self.is_deployment() && entry.type_name.is_some() {
            annotations::mark_claimed_at(outputs, clock::now());
            if let Kind::Standard(_) = kind {
                entry.annotations.takeover = Some(Takeover::Import);
            }
        }
        self.record_location(&mut entry);
        self.record_spent(&mut entry);
        self.step(urn, |step| step.is_imported = true);
        entry
    }
}
