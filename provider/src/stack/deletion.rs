//! Gathers the facts of the Delete table, and reports its result.
//!
//! The row "Failed or skipped" can hang a run in one rare case. One commit removes `replaceWith: [table]` from a log
//! group, and renames the table under `deleteBeforeReplace`. Under `--continue-on-error`, the group's Update comes
//! first and fails. The engine then deletes the group because its old entry has `replaceWith`, and sends no probe that
//! would clear the fact. The Delete fails, and the engine waits until Ctrl-C. Both resources stay. If the commit keeps
//! the option, nothing hangs.
//!
//! Do not allow that Delete to end the hang: the group would be deleted and not created again. That is what happens
//! with the Go provider, and with this one if the Update succeeds.

use value::Map;

use super::tables::{self, DeleteFacts, Deletion};
use super::{Entry, Stack, refused};
use crate::aws::journal::claims::{Claim, Instance};
use crate::config::region::is_same;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::lifecycle::advice::collision;
use crate::model::requests::Failure;
use crate::resources::Kind;

/// The effect of a Delete that the table does not reject.
pub(crate) enum DeleteAction {
    /// The resource is deleted in AWS.
    Proceed,
    /// The entry leaves the state, and the resource stays in AWS.
    Skip { warning: String },
}

impl Stack<'_> {
    /// Decides whether the Delete of an entry reaches AWS. Objects and custom resources consult the
    /// claims themselves, because they may have versions and leftovers that must still be deleted.
    ///
    /// # Errors
    ///
    /// The table rejects the deletion.
    pub(crate) fn decide_delete(self, entry: &Entry, outputs: &Map) -> Result<DeleteAction, Failure> {
        let Entry { urn, id, .. } = entry;
        let is_here = is_same(&entry.region, self.region);
        // The client has its own message for a create that it has resumed.
        let is_resumed = is_here && self.journal.was_resumed(urn.as_str(), id);
        let claim = match &entry.identity(outputs) {
            Some((key, time @ Instance::Time(_))) if !is_resumed => {
                // Outside a deployment a look-up uses a claim up, so both are always made.
                let other = self.other_key(entry, outputs).and_then(|key| self.journal.claims.outranking(&key, time));
                self.journal.claims.outranking(key, time).or(other)
            }
            _ => None,
        };

        // The plan is that of the URN's current entry. It is empty if this process has not planned that entry.
        let (is_failed_or_skipped, plan) = self.step(urn, |step| (step.is_failed_or_skipped(), step.plan()));
        // Two entries in different regions can have one id.
        let has_successor =
            self.step(urn, |step| step.is_replaced(id)) || plan.as_ref().is_some_and(|plan| !plan.is_elsewhere);
        let plan = plan.unwrap_or_default();
        // A run looks like a revert if the program has this entry's create-only values, or the provider has its region.
        let reverts_inputs =
            plan.wanted.contains(id) || self.journal.claims.is_wanted_by_another_process(urn.as_str(), id);
        let reverts_region = is_here && plan.is_elsewhere;
        let facts = DeleteFacts {
            is_claimed: claim.is_some(),
            is_failed_or_skipped: is_failed_or_skipped && self.is_deployment(),
            is_half_replaced: self.journal.steps.is_half_replaced(urn, id),
            holds_data: entry.holds_data(outputs),
            is_wanted_again: reverts_inputs || reverts_region,
            is_protected: self.settings.protects_data_of(urn),
        };

        let kept = |reason: &str| format!("{id} was not deleted: {reason}");
        let reason = match tables::deletion(facts) {
            Deletion::Delete => return self.delete_if_owned(entry, has_successor),
            Deletion::Spare => {
                let owner = if claim == Some(Claim::Created) {
                    "the resource that this run created"
                } else {
                    "its replacement in the state"
                };
                let warning = kept(&format!(
                    "{owner} has the same identifier.\n  Both are the same resource in AWS, so no action is needed."
                ));
                return Ok(DeleteAction::Skip { warning });
            }
            Deletion::Protected => {
                let keep = "keep the resource in the program, and import it again if it has been replaced";
                return Err(self.protected(entry, "this run would delete", keep, Pulumi::UNKNOWN_STACK));
            }
            Deletion::FailedOrSkipped => kept(
                "the create, update or import of this resource failed or was skipped.\n  \
                 next step: fix the other error and run `pulumi up` again.",
            ),
            Deletion::HalfReplaced => kept(
                "its replacement failed, so other resources may still use it.\n  \
                 next step: fix that error and run `pulumi up` again.",
            ),
            Deletion::WantedAgain => {
                let resource = if let Kind::Standard(it) = entry.kind { Some(it.resource) } else { None };
                let keep = if is_here {
                    format!("{}, which deletes its replacement", collision::import(resource, id, &plan.id))
                } else {
                    format!("set the provider's region to {}", self.regions(entry).0)
                };
                kept(&format!(
                    "it holds data, and this run looks like a revert to it.\n  \
                     An earlier run replaced it, but did not get as far as deleting it.\n  \
                     next step: to keep it, {keep}.\n  \
                     To delete it with its data, deploy once with the {} of its replacement.",
                    if reverts_inputs { "inputs" } else { "region" }
                ))
            }
        };
        Err(refused(format!("{reason}{}", Topic::NOT_DELETED)))
    }

    pub(crate) fn deleted(self, entry: &Entry) {
        self.journal.claims.forget(entry.urn.as_str(), &entry.id);
        self.step(&entry.urn, |step| step.deleted(&entry.id));
    }
}
