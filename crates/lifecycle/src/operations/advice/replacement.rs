//! The step that replaces a resource which no update can change.
//!
//! `--replace` calls no Diff, so the engine creates first, whatever order a planned replacement would have.

use metadata::view::Resource;
use value::Urn;

use super::data;
use crate::diagnostics::commands::Pulumi;
use crate::model::existence;

/// The order in which a planned replacement would run, and whether the other one could work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::operations) enum Order {
    CreatesFirst,
    /// It deletes first only because nothing shows that both resources can coexist. A policy would lapse meanwhile, so
    /// `--replace` is the safer way.
    DeletesFirst,
    /// The same, for a resource without a generated name. It may have a name that the provider does not recognize.
    MayCollide,
    /// The new resource needs the name that the program has given to the old one.
    SameName,
    /// No order is advised. If the run of a forced replacement fails later, its revert is another rejected update, and
    /// the same advice would then delete the old resource with its data.
    HoldsData,
}

impl Order {
    /// For a caller that has neither the state nor the inputs.
    pub(super) fn of_type(resource: Resource) -> Self {
        if existence::is_stateful(resource.cfn_type()) { Self::HoldsData } else { Self::CreatesFirst }
    }
}

/// Returns the sentences that follow the reason for a replacement.
pub(super) fn step(resource: Resource, urn: &Urn, order: Order) -> String {
    // AWS has just rejected these values, so it may reject them in a create too.
    const DELETES_FIRST: &str = "\n  \
         caution: that first deletes it, any data and replaced dependents, so a policy lapses. If the create \
         fails too, nothing is left.";

    let loss = data::loss(resource.cfn_type());
    match (order, Pulumi::for_step(urn).replace(urn)) {
        (Order::CreatesFirst, Ok(command)) => {
            format!("To replace it, set `replaceOnChanges` or run:\n    {command}{loss}")
        }
        (Order::CreatesFirst, Err(wildcard)) => format!("To replace it, set `replaceOnChanges`.\n  {wildcard}{loss}"),
        (Order::DeletesFirst, Ok(command)) => {
            format!("To replace it, run this, which unlike `replaceOnChanges` creates first:\n    {command}{loss}")
        }
        (Order::MayCollide, Ok(command)) => format!(
            "To replace it, run this, which unlike `replaceOnChanges` creates first. Set `deleteBeforeReplace` if both \
             cannot exist at once:\n    {command}\n  \
             caution: a replacement deletes the existing {} and any data. With that option, a failed create leaves \
             nothing.",
            resource.cfn_type()
        ),
        (Order::DeletesFirst | Order::MayCollide, Err(wildcard)) => {
            format!("To replace it, set `replaceOnChanges` and `deleteBeforeReplace: false`.\n  {wildcard}{loss}")
        }
        (Order::SameName, Ok(command)) => {
            format!("To replace it, set `deleteBeforeReplace` for one run, then run:\n    {command}{DELETES_FIRST}")
        }
        (Order::SameName, Err(wildcard)) => {
            format!("To replace it, set `replaceOnChanges` for one run.{DELETES_FIRST}\n  {wildcard}")
        }
        (Order::HoldsData, _) => format!("To replace it, {}.{loss}", data::second_resource(resource.cfn_type())),
    }
}
