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

use aws::config::consent;
use aws::config::region::is_same;
use lifecycle::diagnostics::{Pulumi, Topic};
use lifecycle::state::StateEntry;
use lifecycle::{Failure, advice};
use value::{Map, Urn};

use super::consents::{Delete, Purpose};
use super::data_loss::{Refusal, unreviewed};
use super::record::Record;
use super::tables::{self, DeleteFacts, Deletion, Loss};
use super::{Entry, ForceDestroy, Stack};
use crate::claims::{Claim, Fact, Instance};
use crate::process::parent::Command;
use crate::resources::Kind;

/// The effect of a Delete that the table does not reject.
pub(super) enum DeleteAction {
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
    pub(super) async fn decide_delete(
        self,
        entry: &Entry,
        state: &StateEntry,
        inputs: &(dyn Fn() -> Map + Sync),
    ) -> Result<DeleteAction, Failure> {
        let Entry { urn, id, .. } = entry;
        self.check_presence(entry).await?;
        if let Some(list) = self.inline_list(entry, inputs) {
            let warning = format!(
                "{id} was not deleted: the program lists the same item inline, in {list}.\n  \
                 Both are the same in AWS, so no action is needed."
            );
            return Ok(DeleteAction::Skip { warning });
        }

        let is_here = is_same(&entry.region, self.region);
        // The client has its own message for a create that it has resumed.
        let is_resumed = is_here && self.records.client.journal.was_resumed(urn.as_str(), id);
        let claim = match &entry.identity(state) {
            Some((key, time @ Instance::Time(_))) if !is_resumed => {
                // Outside a deployment a look-up uses a claim up, so all are always made.
                let keys = std::iter::once(key.clone()).chain(self.other_keys(entry, state));
                keys.map(|key| self.records.claims.outranking(&key, time)).fold(None, Option::or)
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
        let reverts_inputs = entry.holds_data(state)
            && (plan.wanted.contains(id) || self.records.claims.is_wanted_by_another_process(urn.as_str(), id));
        let reverts_region = is_here && plan.is_elsewhere;
        let record = entry.record(state);
        let refusal = record.as_ref().and_then(|record| self.missing_consent(entry, record, inputs, &plan.id));
        let facts = DeleteFacts {
            is_claimed: claim.is_some(),
            is_failed_or_skipped: is_failed_or_skipped && self.is_deployment(),
            is_half_replaced: self.records.steps.is_half_replaced(urn, id),
            is_wanted_again: reverts_inputs || reverts_region,
            is_protected: refusal.is_some(),
        };

        let kept = |reason: &str| format!("{id} was not deleted: {reason}");
        let verdict = tables::deletion(facts);
        if matches!(verdict, Deletion::WantedAgain | Deletion::Protected)
            && let Some(record) = &record
            && self.is_gone(urn, record).await?
        {
            // No delete is sent, because it would lose the resource if the read was wrong.
            return Ok(DeleteAction::Skip { warning: format!("{id} no longer exists, so it only leaves the state.") });
        }

        let reason = match verdict {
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
                return refusal.map_or(Ok(DeleteAction::Proceed), |refusal| Err(self.refuse_delete(refusal)));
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
                let keep = if is_here {
                    format!("{}, which deletes its replacement", entry.import_step(&plan.id))
                } else {
                    format!("set the provider's region to {}", self.regions(entry).0)
                };
                kept(&format!(
                    "this run looks like a revert to it.\n  \
                     An earlier run replaced it, but did not get as far as deleting it.\n  \
                     next step: to keep it, {keep}.\n  \
                     To delete it with any data, deploy once with the {} of its replacement.",
                    if reverts_inputs { "inputs" } else { "region" }
                ))
            }
        };
        Err(Failure::refused(format!("{reason}{}", Topic::NOT_DELETED)))
    }

    /// The refusal of a Delete that needs a consent and has none. `current` is the id of the URN's current entry.
    fn missing_consent<'a>(
        self,
        entry: &'a Entry,
        record: &Record,
        inputs: &dyn Fn() -> Map,
        current: &str,
    ) -> Option<Refusal<'a>> {
        let urn = &entry.urn;
        // The rule for a copy in another region deletes nothing.
        let class = record.class.filter(|_| !record.is_unfinished && !self.is_foreign(entry))?;
        if !self.needs_consent(urn, class, Loss::Replacement) {
            return None;
        }

        // An `up` that removes the program's last resources of this provider sends only the calls of a destroy.
        if self.records.claims.deployed_stack().is_none() && **self.command == Command::Up {
            self.note_deployment(urn);
        }
        let stack = self.records.claims.deployed_stack();
        let purpose = match &stack {
            Some(_) => Purpose::Up,
            None if entry.has_other_owner() => Purpose::DestroyOfCopy,
            None => Purpose::Destroy,
        };
        let mut inputs = inputs();
        ForceDestroy::take(entry.kind, &mut inputs);
        let delete = Delete { urn, record, inputs: &inputs, spent: &entry.placement.spent, purpose };
        let digests = delete.missing(self.settings, |digest| self.has_consent(digest));
        if digests.is_empty() {
            return None;
        }

        let place = if self.is_elsewhere(entry) { format!(" in {}", self.regions(entry).0) } else { String::new() };
        let mut context = String::new();
        if entry.has_other_owner() {
            context += "\n  A stack or project of another name deployed it, and may still use it.";
        }
        if purpose != Purpose::DestroyOfCopy {
            context += "\n  The run's other removals may not have happened.";
        }
        if purpose == Purpose::Up && self.is_replaced(entry) {
            context += " Its successor exists, so omit any `--replace` now.";
        }
        Some(Refusal {
            urn,
            class,
            unreviewed: unreviewed(&record.type_name),
            is_planned: false,
            action: format!("this run would delete {} {}{place}", record.type_name, record.id),
            context,
            since: record.since,
            missing_snapshot: record.missing_snapshot,
            keep: self.how_to_keep(entry, purpose, current),
            consent: Some(consent::format(&record.id, &Vec::from_iter(digests.iter().map(String::as_str)))),
            stack,
        })
    }

    /// A URN has one key for its consent, so a second one that the same run printed would withdraw the first.
    fn refuse_delete(self, refusal: Refusal<'_>) -> Failure {
        let Some(consent) = &refusal.consent else { return self.refuse_loss(&refusal) };
        if self.step(refusal.urn, |step| step.printed_consent.get_or_insert_with(|| consent.clone()) == consent) {
            return self.refuse_loss(&refusal);
        }
        let context = "\n  Another error asks about a resource of the same logical name. Answer that first, and the \
                       next run prints the consent for this one.";
        self.refuse_loss(&Refusal { consent: None, context: context.to_owned(), ..refusal })
    }

    fn is_declared(self, urn: &Urn) -> bool {
        self.records.claims.holds(&Fact::declares(urn.as_str()))
    }

    /// Whether the program declares the entry's URN, and the state has a later entry for it.
    fn is_replaced(self, entry: &Entry) -> bool {
        self.is_declared(&entry.urn) && !self.step(&entry.urn, |step| step.is_deleted_first(&entry.id))
    }

    fn how_to_keep(self, entry: &Entry, purpose: Purpose, current: &str) -> String {
        match purpose {
            Purpose::DestroyOfCopy => format!(
                "remove it from this stack's state. If the stack is a copy, empty its state:\n    {}\n  \
                 That changes nothing in AWS",
                Pulumi::empty_state()
            ),
            Purpose::Destroy => "deploy the resource option `retainOnDelete` first".to_owned(),
            _ if !self.is_declared(&entry.urn) => {
                "restore its declaration and deploy. If you meant to rename it, an alias no longer helps: \
                 deploy the old name, give only the consent that this second run prints, and then rename with `aliases`"
                    .to_owned()
            }
            _ if !self.is_replaced(entry) => "deploy without the flag or option that replaces it".to_owned(),
            _ if self.is_elsewhere(entry) => {
                format!("set the provider's region to {}, and {}", self.regions(entry).0, entry.import_step(current))
            }
            _ => entry.import_step(current),
        }
    }

    pub(super) fn deleted(self, entry: &Entry) {
        self.records.claims.forget(entry.urn.as_str(), &entry.id);
        self.step(&entry.urn, |step| step.deleted(&entry.id));
    }
}

impl Entry {
    /// The step that returns to this entry's resource. `current` is the id of the URN's current entry.
    fn import_step(&self, current: &str) -> String {
        let resource = if let Kind::Standard(it) = self.kind { Some(it.resource) } else { None };
        advice::import_step(resource, &self.id, current)
    }
}
