//! The state that an update leaves, for each way in which its write can end.

use value::{Map, PropertyPath};

use super::planned::{Update, unknown_outcome};
use super::start::{Start, Unsent};
use crate::change::kept::Edit;
use crate::change::obstacles;
use crate::change::patch::{Preserved, Restored};
use crate::cloud::{CloudErrorKind, Model, UpdateFailure};
use crate::diagnostics::redact::Secrets;
use crate::model::status::FailedStatus;
use crate::operations::advice::refused_update::Attempt;
use crate::operations::advice::{self, held_stack};
use crate::requests::Failure;
use crate::state::entry::StateEntry;
use crate::state::stored::{StoredState, Write};
use crate::state::unapplied::Unapplied;

/// A state to store. An update that leaves none ends in a [`Failure`] instead.
pub(super) struct End {
    state: StoredState,
    /// The error, if the state is that of a failed update.
    failure: Option<String>,
}

/// What the read after a successful write does not show.
pub(super) struct Doubts {
    /// Whether the read may be stale. That is no explanation for a value that AWS has never returned.
    pub needs_read: bool,
    /// They apply if no later read replaces this one.
    pub warnings: Vec<String>,
}

impl Start<'_> {
    /// The patch was empty, and `after` is the read that it was computed from.
    pub(super) fn end_without_write(&self, preserved: Option<&Preserved>, after: Map) -> Result<End, Failure> {
        // AWS accepts no second request while one runs. Without a second, the first may yet change what was read.
        if let Some(token) = self.recovery.still_open {
            return Err(unknown_outcome(token));
        }
        let sent = self.sent(preserved);
        if let Some(message) = self.broken(&after).or_else(|| self.still_in_use(sent, &after)) {
            return Err(Failure::refused(message));
        }
        let mut state = self.recorded(self.state.updated(sent, after), preserved);
        if let Some(Unsent::Stays(marked)) = &self.recovery.unsent {
            state = state.with_unsent(marked, &self.live);
        }
        Ok(End { state, failure: None })
    }

    /// A handler that accepts a patch, even one of tags or resent values, may not repeat what its create failed to do.
    pub(super) fn end_if_broken(&self, after: &Map) -> Result<Option<End>, Failure> {
        match self.broken(after) {
            Some(message) if self.update.plan.is_empty() => Err(Failure::refused(message)),
            message => Ok(message.map(|message| self.failed(after.clone(), message))),
        }
    }

    /// The write has succeeded, and `after` is a read that followed it.
    pub(super) fn end_after_write(&self, preserved: Option<&Preserved>, after: Map) -> (Result<End, Failure>, Doubts) {
        let (state, write) = (&*self.state, self.sent(preserved));
        if let Some(message) = self.still_in_use(write, &after) {
            // Without a partial state, the engine also keeps the dependency on the resource that is in use.
            let is_stored = after != self.live || self.needs_partial_state(true);
            return (
                if is_stored { Ok(self.failed(after, message)) } else { Err(Failure::refused(message)) },
                Doubts { needs_read: true, warnings: Vec::new() },
            );
        }

        let normalized = state.last_write(write.live).confirmed_by(state.object(), write.old, write.new, &after);
        let updated = state.updated(write, after);
        let mut unapplied = Unapplied::of_update(write.old, &updated, state.object());
        unapplied.retained.retain(|(path, _)| !self.update.removed.explains(path));
        let mut survivors = state.survivors(write, &updated);
        survivors.retain(|found| !found.labels.is_empty() && !normalized.contains(&found.property));

        let needs_read = !unapplied.is_empty() || !normalized.is_empty() || !survivors.is_empty();
        let mut warnings = advice::unapplied::warnings(&unapplied, &self.update.request.urn);
        warnings.extend(survivors.iter().filter_map(advice::survivors::warning));
        warnings.extend(advice::unapplied::own_form(&normalized));
        let state = self.recorded(updated.with_unapplied(&unapplied.ineffective), preserved);
        (Ok(End { state, failure: None }), Doubts { needs_read, warnings })
    }

    /// The write of a patch for `base` has failed. `conceal` gets the secrets that its message may quote.
    pub(super) fn end_after_failure(
        &self,
        base: &Model,
        UpdateFailure { model, unsettled, open_request, error }: UpdateFailure,
        conceal: impl FnOnce(&Secrets),
    ) -> Result<End, Failure> {
        let (update, write) = (self.update, self.write());
        let (resource, urn) = (update.resource(), &update.request.urn);
        let plan = obstacles::without_final_newlines(resource, &update.plan, write.live, write.new);
        let mut text = match unsettled && matches!(error.kind, CloudErrorKind::TimedOut) {
            true => advice::unsettled_update(resource, &plan, urn, &error),
            false => advice::update(
                Attempt { resource, urn, plan: &plan, order: update.order(), write: Some(write) },
                &error,
            ),
        };
        if let Some(Unsent::Restored(restored, first_read)) = &self.recovery.unsent
            && self.idle_without_mark(first_read).is_some()
        {
            text += &held_stack::only_restores(resource, &restored.paths, &error);
        }
        let secrets = self.secrets(model.iter().chain([base]).filter_map(|model| update.live(model).ok()));
        conceal(&secrets);
        let message = format!("updating resource: {}", secrets.hide(text));

        let changed = model.filter(|after| after != base);
        if changed.is_none() && !unsettled && !self.needs_partial_state(error.accepted) {
            return Err(advice::to_failure(&error, message));
        }
        let after = update.live(changed.as_ref().unwrap_or(base)).unwrap_or_else(|_| self.live.clone());
        let request = open_request.or_else(|| self.recovery.still_open.filter(|_| !error.accepted).map(str::to_owned));
        Ok(End {
            state: self.state.update_failed(write, after, request).with_unknown_end(unsettled),
            failure: Some(message),
        })
    }

    /// Returns the result of the update, and its last warnings.
    pub(super) fn finish(&self, End { state, failure }: End) -> (Result<StateEntry, Failure>, Vec<String>) {
        let Update { lifecycle, request, sides, has_drift_note, .. } = self.update;
        let mut warnings = Vec::from_iter(advice::shared_lists::new_entries(&state, self.state.outputs()));
        if failure.is_none() && self.state.awaits_restore() {
            let omitted = Restored::omitted(lifecycle.resource_type, &self.state, &sides.ignore_changes);
            warnings.extend(held_stack::never_restored(self.update.resource(), &omitted));
        }
        if failure.is_none() && self.recovery.finishes_update {
            let status = FailedStatus::of(self.update.resource(), state.outputs());
            warnings.extend(status.as_ref().map(advice::failed_status::stays_failed));
        }

        // The changes of others are kept for the drift job. Diff has warned of a note, and a new entry has its own warning.
        let changes = lifecycle.unaccepted(&request.id, &sides.state, &sides.news, &self.live, &sides.ignore_changes);
        if !changes.values.is_empty() && !has_drift_note {
            warnings.extend(advice::drift::unaccepted(&changes, &request.urn, &sides.news, &request.state));
        }
        let entry = state.without_changes(&changes, &self.live).into_entry();
        let Some(message) = failure else { return (Ok(entry), warnings) };
        (Err(Failure::partial(request.id.clone(), entry, message)), warnings)
    }

    /// The write with the inputs of its patch.
    fn sent<'w>(&'w self, preserved: Option<&'w Preserved>) -> Write<'w> {
        preserved.map_or(self.write(), |it| Write { old: &it.old, new: &it.new, live: &self.live })
    }

    /// Gives the state after a successful write the engine's inputs, in place of those of the patch.
    fn recorded(&self, updated: StoredState, preserved: Option<&Preserved>) -> StoredState {
        let (news, ignored) = (&self.update.sides.news, &self.update.sides.ignore_changes);
        let updated = updated.with_ignored_program_values(&self.state, ignored);
        let Some(Preserved { kept, .. }) = preserved else { return updated };
        kept.written_items(news)
            .fold(updated.with_inputs(news), |state, (list, items)| state.with_written_items(list, &items))
    }

    fn failed(&self, after: Map, message: String) -> End {
        End { state: self.state.update_failed(self.write(), after, None), failure: Some(message) }
    }

    /// Whether a failed update must store a state although no read shows a change. A read may be stale, and never shows
    /// write-only values. And without a state, the changes that this run's refresh has stored would stay accepted.
    fn needs_partial_state(&self, is_accepted: bool) -> bool {
        (is_accepted && self.state.must_remember(self.write())) || self.update.has_drift_note
    }

    /// The error if the failed create that this update finishes has left a failed status.
    fn broken(&self, read: &Map) -> Option<String> {
        let resource = self.update.resource();
        let status = self.recovery.finishes_create.then(|| FailedStatus::of(resource, read))??;
        Some(advice::failed_status::after_create(resource, &self.update.request.urn, Some(status), self.update.order()))
    }

    /// The error if `after` still names a resource that the update has removed from the inputs.
    fn still_in_use(&self, Write { old, new, live }: Write<'_>, after: &Map) -> Option<String> {
        let edit = Edit { resource_type: self.update.lifecycle.resource_type, olds: old, news: new };
        let paths: Vec<PropertyPath> = edit.still_in_use(live, after);
        (!paths.is_empty()).then(|| advice::kept::still_in_use(&paths))
    }
}
