//! What an update does about the write that an earlier run left unfinished, if AWS reports the resource as failed.
//!
//! A resource can have every input and still be broken, as a policy with `status: CREATE_FAILED` is.
//!
//! | failed write | the next update |
//! |---|---|
//! | create | fails, because the engine would go on to delete the old policy, which works |
//! | update | sends the edit again, as the Go provider does, and warns if the status stays failed |
//!
//! Nothing is ever replaced unasked: a database that becomes ready after `NotStabilized` must stay.

use crate::change::patch::Retry;
use crate::change::plan::Plan;
use crate::cloud::ending::Ending;
use crate::requests::UpdateRequest;
use crate::state::entry::Creation;
use crate::state::stored::StoredState;

/// The state once its open request has ended, or is taken to have.
pub(super) fn after_request(state: StoredState, ending: Ending) -> StoredState {
    let state = state.request_ended(ending == Ending::Succeeded);
    if matches!(ending, Ending::Failed(_)) { state.handler_failed() } else { state }
}

/// Whether an update finishes a failed create.
///
/// A failed create of the Go provider is recognized only while the program is unchanged. With an edit of only tags, the
/// update can therefore skip the write-only inputs, so such a run should be finished before a switch.
pub(super) fn finishes_create(state: &StoredState, plan: &Plan) -> bool {
    match state.creation() {
        Creation::Failed => true,
        Creation::Open | Creation::Unread => false,
        // The Go provider records no failure, and only its failed create makes the engine update an unchanged resource.
        // An original that is taken back has a creation time, so it does not count as that provider's.
        Creation::Complete => !state.is_unsettled() && plan.is_empty() && state.is_from_go_provider(),
    }
}

/// The edits of a failed update which the program still has. A revert has none, and must send nothing beyond its own changes,
/// because a failed resource may reject every update.
///
/// The plan cannot tell, because it counts the values that AWS has taken as applied. Nor can the stored inputs, which gain
/// what the update has added. But the engine keeps its old inputs until an update succeeds. Only a caller that sends none
/// gets the stored ones.
pub(super) fn retry(request: &UpdateRequest, state: &StoredState) -> Option<Retry> {
    let olds = request.old_inputs.as_ref().or(state.inputs())?;
    Retry::of(state.object(), olds, &request.news, |name| state.may_still_change(name))
}
