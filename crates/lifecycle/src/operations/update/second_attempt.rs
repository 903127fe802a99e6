//! Repeats a refused update once, without the unwritten values that AWS's message points to.
//!
//! The state of an import or of the Go provider does not show which values AWS filled in, so the first patch keeps them all.
//! For example, it turns a table's recovery off and leaves `RecoveryPeriodInDays`. DynamoDB refuses that by name.

use metadata::view::Resource;

use super::converge::{Calls, Prepared, UpdateOutcome, converge};
use crate::change::patch::document::Patch;
use crate::cloud::{CloudControl, Model, UpdateFailure};
use crate::operations::advice::refusal;

/// [`converge`] with a second attempt. `patch` also gets AWS's message from the first one, and returns the warning
/// to show before the write.
pub(super) async fn converge_or_omit<E>(
    cloud: &impl CloudControl,
    resource: Resource,
    calls: &Calls<'_>,
    model: Model,
    mut patch: impl FnMut(&Model, Option<&str>) -> Result<(Patch, Option<String>), E>,
) -> Result<UpdateOutcome, E> {
    let prepared = |(patch, warning): (Patch, _)| Prepared {
        must_be_sent: patch.must_be_sent,
        operations: patch.into_operations(),
        warning,
    };
    let first = converge(cloud, calls, model, |model| patch(model, None).map(prepared)).await?;
    let UpdateOutcome::Failed { base, failure: refused @ UpdateFailure { open_request: None, .. } } = &first else {
        return Ok(first);
    };
    let Some(message) = refusal::message(refused) else { return Ok(first) };

    // The handler may have applied a part of the first attempt.
    let current = refused.model.as_ref().unwrap_or(base);
    // An error from here on must not displace the first attempt's failure, which may come with partial state.
    let (omitted, spared) =
        patch(current, Some(message)).map(|(patch, _)| (patch.refused, patch.spared)).unwrap_or_default();
    if omitted.is_empty() && spared.is_empty() {
        return Ok(first);
    }
    for warning in refusal::retry_warnings(resource, &omitted, &spared) {
        cloud.warn(calls.update.urn, &warning).await;
    }

    let second = converge(cloud, calls, current.clone(), |model| {
        patch(model, Some(message)).map(|(patch, _)| patch.into_operations().into())
    });
    let Ok(second) = second.await else { return Ok(first) };
    Ok(match second {
        updated @ UpdateOutcome::Updated(_) => updated,
        nothing @ UpdateOutcome::Nothing(_) if !spared.is_empty() => nothing,
        // The state must account for the effects of both attempts.
        UpdateOutcome::Failed { mut failure, .. } => {
            failure.error.accepted |= refused.error.accepted;
            failure.model = failure.model.or_else(|| refused.model.clone().filter(|_| !failure.unsettled));
            UpdateOutcome::Failed { base: base.clone(), failure }
        }
        UpdateOutcome::Nothing(_)
        | UpdateOutcome::TooLarge { .. }
        | UpdateOutcome::PatchError(_)
        | UpdateOutcome::ReadFailed(_)
        | UpdateOutcome::Gone => first,
    })
}
