//! Messages about a resource that a failed write has left broken, although it has the program's values.

use metadata::view::Resource;
use value::Urn;

use super::replacement::Order;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::model::status::FailedStatus;

const FAILED: &str = "AWS reports this resource as failed";

/// Without a status, the type is one whose failed create no update completes.
pub(in crate::operations) fn after_create(
    resource: Resource,
    urn: &Urn,
    status: Option<FailedStatus<'_>>,
    order: Order,
) -> String {
    let reason = match status {
        Some(status) => format!(" ({status}), and its create did not succeed"),
        None => format!(", and no update completes the failed create of an {}", resource.cfn_type()),
    };
    // `--replace` calls no Diff, so the engine creates first unless the option is set.
    let how = match (order, Pulumi::for_step(urn).replace(urn)) {
        (Order::CreatesFirst | Order::DeletesFirst, Ok(command)) => format!("run:\n    {command}"),
        (Order::MayCollide | Order::HoldsData, Ok(command)) => {
            format!("run this. Set `deleteBeforeReplace` if both cannot exist at once:\n    {command}")
        }
        (Order::SameName, Ok(command)) => {
            format!("set `deleteBeforeReplace` for one run, then run:\n    {command}")
        }
        (_, Err(wildcard)) => format!("set `replaceOnChanges: [\"*\"]` for one run.\n  {wildcard}"),
    };
    let step = format!(
        "fix the cause of the earlier run's error. Then, to create the resource again, {how}\n  \
         caution: that deletes the failed resource with any data, and can replace its dependents."
    );
    format!("updating resource: {FAILED}{reason}{}", Topic::FAILED_STATUS.step(step))
}

/// The warning for a run that finishes a failed update. A replacement could lose data, so it is not advised.
pub(in crate::operations) fn stays_failed(status: &FailedStatus<'_>) -> String {
    format!(
        "this run has finished the failed update, but AWS still reports a failed status ({status}). \
         No later run repeats this update.\n  \
         next step: check the resource in AWS. If it does not work, fix the cause, and deploy a change of an input \
         other than its tags."
    )
}

/// The error with which a refresh preserves the record of a failed update.
pub(in crate::operations) fn not_refreshed(status: &FailedStatus<'_>) -> String {
    format!("{FAILED} ({status}) after an unfinished update, so it is not refreshed until `pulumi up` succeeds")
}
