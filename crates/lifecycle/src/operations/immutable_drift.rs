//! Makes a refresh report an immutable value that has changed since the stored outputs, so that a drift job fails.
//!
//! Such a value stays out of the inputs, and the refresh's Diff gets no old outputs, so Read passes it both versions.
//!
//! The job fails only until a refresh or an update has stored the value, and `pulumi preview --refresh` passes despite
//! it. Every refresh still warns about the value, even under `ignoreChanges`.

use value::Map;

use super::Lifecycle;
use crate::change::plan::ignore;
use crate::model::ignore_changes::IgnoreChanges;
use crate::requests::DiffRequest;
use crate::state::entry::Creation;
use crate::state::stored::StoredState;
use crate::state::{growing, immutable};
use crate::step::DiffKind;

impl Lifecycle<'_> {
    /// Called by a refresh that has read `live`. Only the engine follows that with a Diff that it merely displays.
    pub(super) fn note_immutable_drift(self, urn: &str, id: &str, state: &StoredState, live: &Map) {
        let may_differ = |name: &String| {
            let resource = self.resource_type.resource;
            state.outputs().get(name) != live.get(name)
                && (immutable::can_drift(resource, name) || growing::has(resource, name))
        };
        if let Some(records) = self.records.filter(|records| records.is_deployment())
            && state.creation() == Creation::Complete
            && state.inputs().is_some_and(|inputs| inputs.keys().any(may_differ))
        {
            let versions = [state.drifted(state.outputs()), state.drifted(live)];
            records.steps().with(urn, |step| step.drift.insert(id.to_owned(), versions));
        }
    }

    /// Whether this is the Diff of a refresh that has found such a change outside `ignoreChanges`.
    pub(super) fn has_new_immutable_drift(self, request: &DiffRequest) -> bool {
        let versions = self.records.and_then(|records| {
            records.steps().with(request.urn.as_str(), |step| {
                let versions = step.drift.remove(&request.id)?;
                if step.classify(&request.news) == DiffKind::Refresh { Some(versions) } else { None }
            })
        });
        let Some([old, new]) = versions else { return false };
        let mut new = ignore::with_old_values(&IgnoreChanges::parse(&request.ignore_changes), &old, new);
        !immutable::keep(&old, &mut new, self.resource_type).is_empty()
    }
}
