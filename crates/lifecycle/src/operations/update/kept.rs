//! What an update does about the removed inputs whose value AWS keeps. [`crate::change::kept`] has the rules.

use value::PropertyPath;

use crate::change::kept::{Edit, Effect, KEPT_VALUE_RULE, Kept};
use crate::change::plan::Plan;
use crate::operations::sides::Sides;
use crate::operations::{Lifecycle, advice};
use crate::requests::{Failure, UpdateRequest};
use crate::state::entry::{Creation, StateEntry};

#[derive(Default)]
pub(super) struct Removed<'a> {
    edit: Option<Edit<'a>>,
    kept: Vec<Kept>,
    superseded: Vec<PropertyPath>,
    /// The engine repeats the update only because [`Self::fail_once`] has failed it, so no write is unfinished.
    pub(super) has_failed_once: bool,
}

impl<'a> Removed<'a> {
    /// # Errors
    ///
    /// The stop of the plan. It belongs to Update, which a preview calls too, because Diff cannot know whether
    /// `replaceOnChanges` replaces the resource.
    pub(super) fn of(
        lifecycle: Lifecycle<'_>,
        request: &UpdateRequest,
        sides: &'a Sides<'_>,
        plan: &Plan,
    ) -> Result<Self, Failure> {
        let Some(olds) = sides.recorded().inputs.filter(|_| plan.replaces.is_empty()) else {
            return Ok(Self::default());
        };
        let edit = Edit { resource_type: lifecycle.resource_type, olds, news: &sides.news };
        let outputs = sides.state.outputs();
        let mut kept = edit.kept(outputs);

        let is_lifted = lifecycle.records.is_some_and(|records| records.ignores_rule(KEPT_VALUE_RULE, &request.urn));
        // After a failed write, the removal is probably part of a revert, whose other changes must not wait. The last read
        // then decides. No read shows a write-only value, which may itself be the cause of a failed create.
        let is_recovery = |kept: &Kept| match kept.is_readable {
            true => sides.state.is_unsettled(),
            false => sides.state.creation() != Creation::Complete,
        };
        kept.retain_mut(|kept| match kept.effect {
            Effect::Grants { .. } if !is_lifted => true,
            Effect::Refers if !is_lifted && !is_recovery(kept) => true,
            Effect::Grants { .. } | Effect::Refers => {
                kept.effect = Effect::Stays { step: None };
                !kept.is_readable
            }
            Effect::Lasts { step } if is_lifted => {
                kept.effect = Effect::Stays { step: Some(step) };
                true
            }
            Effect::Lasts { .. } | Effect::Stays { .. } => true,
        });
        if let Some(message) = advice::kept::stop(&kept, &request.urn) {
            return Err(Failure::refused(message));
        }

        // The engine keeps its old inputs until an update succeeds.
        let earlier =
            request.old_inputs.as_ref().filter(|_| plan.is_empty()).map(|olds| Edit { olds, ..edit }.kept(outputs));
        let has_failed_once = earlier.iter().flatten().any(|kept| matches!(kept.effect, Effect::Lasts { .. }));
        Ok(Self { edit: Some(edit), kept, superseded: edit.superseded(), has_failed_once })
    }

    pub(super) fn warnings(&self, is_preview: bool) -> Vec<String> {
        advice::kept::warnings(&self.kept, is_preview)
    }

    /// Whether it is no news that the read after the update has a removed value at this path.
    pub(super) fn explains(&self, path: &str) -> bool {
        let mut known = self.kept.iter().map(|kept| &kept.path).chain(&self.superseded);
        PropertyPath::parse(path).is_ok_and(|path| known.any(|outer| outer.contains(&path)))
    }

    /// Stores the outputs of a successful update with an error, if a removed value lasts until someone runs a command.
    pub(super) fn fail_once(&self, id: &str, entry: StateEntry) -> Result<StateEntry, Failure> {
        let Some(edit) = self.edit else { return Ok(entry) };
        let remaining = self.kept.iter().filter(|kept| !kept.is_readable || edit.remains(&entry.outputs, &kept.path));
        let Some(message) = advice::kept::lasting(remaining, edit, id) else { return Ok(entry) };
        Err(Failure::partial(id.to_owned(), entry, message))
    }
}
