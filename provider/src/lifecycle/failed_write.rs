//! Whether an update may report the write that an earlier run left unfinished as complete.
//!
//! A resource can have every input and still be broken, as a policy with `status: CREATE_FAILED` is. If the update
//! succeeded, the engine would go on to delete the old policy, which works. The update fails instead, and never replaces
//! anything by itself: a database that becomes ready after `NotStabilized` must stay.

use metadata::view::Resource;
use value::Map;

use super::UpdateRequest;
use super::advice::failed_status;
use super::advice::held_stack::Unfinished;
use super::advice::replacement::Order;
use crate::aws::cloud_control::ending::Ending;
use crate::change::plan::Plan;
use crate::compare::is_equivalent;
use crate::model::place::present;
use crate::model::status::FailedStatus;
use crate::state::stored::{Creation, StoredState};

/// The state once its open request has ended, or is taken to have.
pub(super) fn after_request(state: StoredState, ending: Ending) -> StoredState {
    let state = state.request_ended(ending == Ending::Succeeded);
    if matches!(ending, Ending::Failed(_)) { state.handler_failed() } else { state }
}

/// The failed write that an update finishes.
///
/// A failed create of the Go provider is recognized only while the program is unchanged. With an edit of only tags, the
/// update can therefore skip the write-only inputs, so such a run should be finished before a switch.
pub(super) fn finished_by(request: &UpdateRequest, state: &StoredState, plan: &Plan) -> Option<Unfinished> {
    match state.creation() {
        Creation::Failed => Some(Unfinished::Create),
        Creation::Open | Creation::Unread => None,
        Creation::Complete if state.is_unsettled() => is_retry(request, state).then_some(Unfinished::Update),
        // The Go provider records no failure, and only its failed create makes the engine update an unchanged resource.
        // An original that is taken back has a creation time, so it does not count as that provider's.
        Creation::Complete => (plan.is_empty() && state.is_from_go_provider()).then_some(Unfinished::Create),
    }
}

/// Whether the program still has an edit of an input that the failed update sent. A revert must succeed, because the status
/// of a resource can stay failed after AWS has rejected an edit.
///
/// The plan cannot tell, because it counts the values that AWS has taken as applied. Nor can the stored inputs, which gain
/// what the update has added. But the engine keeps its old inputs after a failed update.
fn is_retry(request: &UpdateRequest, state: &StoredState) -> bool {
    let (object, olds) = (state.object(), request.old_inputs.as_ref().or(state.inputs()));
    StoredState::sent_properties(&request.olds).keys().any(|name| {
        let input = |inputs: Option<&Map>| present(inputs?.get(name)).cloned();
        match input(Some(&request.news)) {
            Some(new) => !input(olds).is_some_and(|old| is_equivalent(&old, &new, object.member(name).1)),
            // The engine's inputs of an import also have the values that no program has set.
            None => input(state.inputs()).is_some(),
        }
    })
}

/// The error if `read` shows that the resource is still broken. `order` is that of its replacement.
pub(super) fn error(
    write: Unfinished,
    resource: Resource,
    request: &UpdateRequest,
    read: &Map,
    order: impl FnOnce() -> Order,
) -> Option<String> {
    let status = FailedStatus::of(resource, read)?;
    Some(match write {
        Unfinished::Create => failed_status::after_create(resource, &request.urn, Some(status), order()),
        Unfinished::Update => failed_status::after_update(&status),
    })
}
