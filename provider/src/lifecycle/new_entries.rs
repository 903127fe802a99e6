//! Makes a refresh report a new foreign entry in a shared list that grants access, so that a drift job fails.
//!
//! Such an entry stays out of the inputs, and the refresh's Diff gets no old outputs, so Read passes it the list's name.

use value::{Map, PropertyPath, Segment};

use super::{DiffRequest, Lifecycle};
use crate::state::shared_lists::Reads;
use crate::state::stored::{Creation, StoredState};
use crate::step::DiffKind;

impl Lifecycle<'_> {
    /// Called by a refresh that has read `live`.
    pub(super) fn note_new_entries(self, urn: &str, id: &str, state: &StoredState, live: &Map) {
        let (Some(journal), Some(inputs)) = (self.journal, state.inputs()) else { return };
        // The outputs of an unfinished create are not a read to compare with.
        if !journal.claims.is_deployment() || state.creation() != Creation::Complete {
            return;
        }

        let reads = Reads { earlier: state.outputs(), live };
        let lists = state.ownership().extended_access_lists(self.resource_type, inputs, reads);
        if !lists.is_empty() {
            journal.steps.with(urn, |step| step.extended_lists.insert(id.to_owned(), lists));
        }
    }

    /// Whether this is the Diff of a refresh that has found such an entry outside `ignoreChanges`.
    pub(super) fn has_new_entries(self, request: &DiffRequest) -> bool {
        let Some(journal) = self.journal else { return false };
        let is_ignored = |list: &String| request.ignore_changes.iter().any(|path| covers(path, list));

        journal.steps.with(request.urn.as_str(), |step| {
            let Some(lists) = step.extended_lists.remove(&request.id) else { return false };
            step.classify(&request.news) == DiffKind::Refresh && !lists.iter().all(is_ignored)
        })
    }
}

/// Whether an ignored path covers every entry of a top-level list, and not just one entry or a part of each.
fn covers(path: &str, list: &str) -> bool {
    let Ok(path) = PropertyPath::parse(path) else { return false };
    match path.segments() {
        [Segment::Key(name)] => name == list || name == "*",
        [Segment::Key(name), Segment::Key(entries)] => name == list && entries == "*",
        _ => false,
    }
}
