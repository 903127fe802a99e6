//! Gathers the facts of the Delete table, and names the data that a replacement loses.

use value::Map;

use super::tables::{self, DeleteFacts, Deletion};
use super::{Entry, Stack, refused};
use crate::aws::journal::claims::{Claim, Instance};
use crate::config::region::is_same;
use crate::diagnostics::manual::Topic;
use crate::lifecycle::advice::{collision, data};
use crate::model::existence;
use crate::model::requests::{DiffResult, Failure};
use crate::resources::Kind;
use crate::step::{DiffKind, Planned};

impl Entry {
    pub(super) fn holds_data(&self, outputs: &Map) -> bool {
        self.type_name.as_deref().is_some_and(|type_name| existence::holds_data(type_name, outputs))
    }
}

impl Stack<'_> {
    /// Warns about a planned replacement that loses data. With `protectData` it fails if the engine would act on the plan.
    pub(super) fn name_lost_data(
        self,
        entry: &Entry,
        outputs: &Map,
        kind: DiffKind,
        plan: &Planned,
        result: &mut DiffResult,
    ) -> Result<(), Failure> {
        if result.replaces.is_empty() || !entry.holds_data(outputs) || entry.is_missing(outputs) {
            return Ok(());
        }
        let action = match &plan.take_back {
            Some(original) => format!("the revert to {} would delete", original.id),
            None => format!("a change of {} would replace", result.replaces.join(", ")),
        };
        if kind != DiffKind::Refresh && self.settings.protects_data_of(&entry.urn) {
            return Err(self.protected(entry, &action));
        }
        result.warnings.extend(entry.emptying_warning(outputs));
        result.warnings.extend(match plan.take_back {
            Some(_) => Some(format!("this revert deletes {} with whatever was written to it", entry.id)),
            None => entry.type_name.as_deref().and_then(data::cost),
        });
        Ok(())
    }

    /// Returns a warning if the entry must leave the state without a deletion. Objects and custom resources consult the
    /// claims themselves, because they may have versions and leftovers that must still go.
    ///
    /// # Errors
    ///
    /// The table refuses the deletion.
    pub(crate) fn spare(self, entry: &Entry, outputs: &Map) -> Result<Option<String>, Failure> {
        let Entry { urn, id, .. } = entry;
        let is_here = is_same(&entry.region, self.region);
        // The client has its own message for a create that it has resumed.
        let is_resumed = is_here && self.journal.was_resumed(urn.as_str(), id);
        let claim = match &entry.identity(outputs) {
            Some((key, time @ Instance::Time(_))) if !is_resumed => self.journal.claims.outranking(key, time),
            _ => None,
        };
        let (has_failed_unseen, plan) = self.step(urn, |step| (step.has_failed_unseen(), step.plan()));
        let plan = plan.unwrap_or_default();
        let is_wanted = plan.wanted.contains(id) || self.journal.claims.is_wanted_by_another_process(urn.as_str(), id);
        let facts = DeleteFacts {
            is_in_other_account: entry.other_account.is_some(),
            has_failed_unseen: has_failed_unseen && self.is_deployment(),
            is_claimed: claim.is_some(),
            is_half_replaced: self.journal.steps.is_half_replaced(urn, id),
            holds_data: entry.holds_data(outputs),
            is_wanted_again: is_wanted || (is_here && plan.is_elsewhere),
            is_protected: self.settings.protects_data_of(urn),
        };
        let kept = |reason: &str| format!("{id} was not deleted: {reason}");
        let reason = match tables::deletion(facts) {
            Deletion::Delete => return Ok(None),
            Deletion::Spare if claim == Some(Claim::Created) => {
                return Ok(Some(kept("the resource that this run created has the same identifier")));
            }
            Deletion::Spare => return Ok(Some(kept("its replacement in the state has the same identifier"))),
            Deletion::OtherAccount => return self.check_account(entry).map(|()| None),
            Deletion::Protected => return Err(self.protected(entry, "this run would delete")),
            Deletion::FailedUnseen => kept(
                "the replacement failed, and the current resource may have the same identifier; run `pulumi up` without \
                 `--replace` to finish the clean-up",
            ),
            Deletion::HalfReplaced => kept(
                "its replacement failed, so other resources may still use it; fix that error and run `pulumi up` again",
            ),
            Deletion::WantedAgain => {
                let resource = if let Kind::Standard(it) = entry.kind { Some(it.resource) } else { None };
                let keep = match is_here {
                    true => format!("{}, which deletes its replacement", collision::import(resource, id, &plan.id)),
                    false => format!("set the provider's region to {}", self.regions(entry).0),
                };
                kept(&format!(
                    "it has the data, and the program may ask for it again; to keep it, {keep}; to give it up, deploy once \
                     with the {} of its replacement",
                    if is_wanted { "inputs" } else { "region" }
                ))
            }
        };
        Err(refused(format!("{reason}{}", Topic::NOT_DELETED)))
    }

    pub(crate) fn deleted(self, entry: &Entry) {
        self.journal.claims.forget(entry.urn.as_str(), &entry.id);
        self.step(&entry.urn, |step| step.deleted(&entry.id));
    }

    fn protected(self, entry: &Entry, action: &str) -> Failure {
        refused(format!(
            "{action} {} {} and lose its data, which `protectData` forbids; to allow it, {}{}",
            entry.type_name.as_deref().unwrap_or_default(),
            entry.id,
            self.settings.allowance(&entry.urn),
            Topic::PROTECTED_DATA
        ))
    }
}
