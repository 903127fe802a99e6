//! A resource whose create succeeded, but that no read has found.
//!
//! NotFound proves nothing about it: some handlers cannot find what they created, such as a scaling policy that was
//! given by `scalingTargetId`. It may also have been deleted since. A refresh therefore keeps it in the state, and Diff
//! plans a replacement that creates first. If the resource is gone, that create repairs the stack. If it exists, the
//! create collides with it and the state still has it.

use value::Urn;

use super::Lifecycle;
use super::advice::unfinished;
use crate::change::plan::Plan;
use crate::cloud::CloudError;
use crate::state::stored::StoredState;

/// The engine needs the name of a property that causes a replacement.
const CAUSE: &str = "id";

impl Lifecycle<'_> {
    /// Plans the replacement of a missing resource. Returns whether nothing else replaces it.
    pub(super) fn replace_if_missing(self, urn: &Urn, state: &StoredState, plan: &mut Plan) -> bool {
        if let Some(records) = self.records {
            records.steps().with(urn.as_str(), |step| step.is_missing = state.is_missing());
        }
        state.is_missing() && plan.replaces.is_empty() && plan.replaces.insert(CAUSE.to_owned())
    }

    /// The error message of a create that collided while it replaced a missing resource.
    pub(super) fn collision_with_missing(self, urn: &Urn, error: &CloudError) -> Option<String> {
        unfinished::collided_with_missing(error)
            .filter(|_| self.records.is_some_and(|records| records.steps().with(urn.as_str(), |step| step.is_missing)))
    }
}
