//! Makes a drift job fail on the [changes that no input shows](crate::state::stored::unaccepted), whatever is deployed.
//!
//! | call | with such changes |
//! |---|---|
//! | Read | stores them, with a note |
//! | the refresh's Diff | reports the note as a change of outputs |
//! | the program's Diff in the same run | plans an update. It names no path, which `replaceOnChanges` could match |
//! | Update | sends nothing for them, and takes them out of its outputs |
//!
//! A refresh reads resources in any order, so it also reports the entries of the stack's own separate resources. The
//! program runs after all those reads, so `up --refresh` accepts exactly these.

use value::{Map, Value};

use super::{Lifecycle, advice};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::requests::ChangeKind;
use crate::model::row_paths::{self, RowPath};
use crate::model::shared_lists::{self, SharedList};
use crate::records::Records;
use crate::requests::{DiffRequest, DiffResult};
use crate::state::entry::{DriftNote, StateEntry};
use crate::state::stored::StoredState;
use crate::state::stored::unaccepted::Unaccepted;
use crate::step::DiffKind;

/// An attachment is an entry on both of its ends.
const ATTACHMENTS: [[RowPath; 2]; 3] = [
    [row_paths::GROUP_POLICIES, row_paths::POLICY_GROUPS],
    [row_paths::ROLE_POLICIES, row_paths::POLICY_ROLES],
    [row_paths::USER_POLICIES, row_paths::POLICY_USERS],
];

impl Lifecycle<'_> {
    /// The note for a refresh that has read `live`. `program` is the engine's copy of the inputs, because the state's
    /// keeps imported values.
    pub(super) fn drift_note(self, id: &str, state: &StoredState, program: &Map, live: &Map) -> Option<DriftNote> {
        let run = self.records?.id()?;
        self.announce_items(id, program, live);
        state.drift_note(&state.unaccepted(self.watched, program, live, None), run)
    }

    pub(super) fn has_drift_note(self, entry: &StateEntry) -> bool {
        entry.has_drift_note()
            && self.records.and_then(Records::id).is_some_and(|run| entry.former_outputs(&run).is_some())
    }

    /// Adds the changes of this run's note to a Diff.
    pub(super) fn report_drift_note(self, request: &DiffRequest, kind: DiffKind, result: &mut DiffResult) {
        let state = StoredState::of(self.resource_type, request.state.clone(), None);
        let ignored = IgnoreChanges::parse(&request.ignore_changes);
        match kind {
            DiffKind::Refresh => {
                let changes = state.unaccepted(
                    self.watched,
                    &request.news,
                    state.outputs(),
                    self.records.and_then(Records::id).as_deref(),
                );
                let changes = changes.outside(&ignored);
                // The engine inverts the kinds of this Diff.
                for change in &changes.values {
                    let kind = match change.kind {
                        ChangeKind::Add => ChangeKind::Delete,
                        ChangeKind::Delete => ChangeKind::Add,
                        other => other,
                    };
                    result.outputs.insert(change.path().to_string(), kind);
                }
                let entries = changes.entries.iter().map(|entry| format!("{}[{}]", entry.name, entry.index));
                result.outputs.extend(entries.map(|path| (path, ChangeKind::Delete)));
            }
            DiffKind::Program if result.replaces.is_empty() => {
                let changes = self.unaccepted(&request.id, &state, &request.news, state.outputs(), &ignored);
                result.record_only |= !changes.is_empty();
                result.warnings.extend(advice::drift::unaccepted(
                    &changes,
                    &request.urn,
                    &request.news,
                    &request.state,
                ));
            }
            DiffKind::Program | DiffKind::Probe => {}
        }
    }

    /// The changes in `live` that a deployment of `program` must not store.
    pub(super) fn unaccepted(
        self,
        id: &str,
        state: &StoredState,
        program: &Map,
        live: &Map,
        ignored: &IgnoreChanges,
    ) -> Unaccepted {
        let (Some(records), Some(run_id)) = (self.records, self.records.and_then(Records::id)) else {
            return Unaccepted::default();
        };
        let mut changes = state.unaccepted(self.watched, program, live, Some(&run_id)).outside(ignored);
        changes.entries.retain(|entry| !records.has_item(entry.list, id, &entry.id));
        changes
    }

    /// Tells the run about the entries that this resource adds to the lists of others.
    fn announce_items(self, id: &str, program: &Map, live: &Map) {
        let (Some(records), cfn_type) = (self.records, self.resource_type.cfn_type()) else { return };
        let announce = |list: &SharedList, owner: Option<&Value>, entry: &Value| {
            let owner = owner.and_then(|owner| owner.unsecret().as_str());
            if let Some(owner) = owner {
                records.announce_item(list, owner, list.key(entry).id());
            }
        };

        for list in shared_lists::all().iter().filter(|list| list.grants_access()) {
            if let Some((_, owner)) = list.separate.filter(|(separate, _)| *separate == cfn_type) {
                let owner = live.iter().find(|(name, _)| name.eq_ignore_ascii_case(owner)).map(|(_, owner)| owner);
                // The owner's entry may lack a part that only the separate resource's read has.
                [live, program].into_iter().for_each(|entry| announce(list, owner, &entry.clone().into()));
            }
        }

        // Only the program's attachments count, because a read also has those that someone has added.
        let find = |end: RowPath| shared_lists::of(end.cfn_type).find(|list| list.path == end.path);
        let directions = ATTACHMENTS.into_iter().flat_map(|[one, other]| [[one, other], [other, one]]);
        for [own, other] in directions.filter(|[own, _]| own.cfn_type == cfn_type).map(|ends| ends.map(find)) {
            let Some((owners, other)) = own.and_then(|own| own.entries(program)).zip(other) else { continue };
            owners.iter().for_each(|owner| announce(other, Some(owner), &id.into()));
        }
    }
}
