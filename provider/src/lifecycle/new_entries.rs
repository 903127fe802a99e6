//! Makes a refresh report a new foreign entry in a shared list that grants access, so that a drift job fails.
//!
//! Such an entry stays out of the inputs, and the refresh's Diff gets no old outputs, so Read passes it the list's name.
//!
//! That covers the rules of security groups and the policies of IAM resources, if the program sets the list and does
//! not ignore it. In other shared lists, such as a topic's subscriptions, a new entry only causes a warning. An entry
//! is new until a refresh or an update has stored it in the outputs.

use value::Map;

use super::{DiffRequest, Lifecycle};
use crate::model::ignore_changes::IgnoreChanges;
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

        journal.steps.with(request.urn.as_str(), |step| {
            let Some(lists) = step.extended_lists.remove(&request.id) else { return false };
            // A path to one entry, or to a part of each, does not cover a new entry.
            let ignored = IgnoreChanges::parse(&request.ignore_changes);
            let is_ignored = |list: &String| ignored.covers(list) || ignored.lists_entries_of(list);
            step.classify(&request.news) == DiffKind::Refresh && !lists.iter().all(is_ignored)
        })
    }
}
