//! Decides whether a resource may be deleted, and names the data that goes with it.

use value::Map;

use super::{Entry, Stack};
use crate::aws::journal::claims::{Claim, Mark};
use crate::config::region::is_same;
use crate::lifecycle::advice::data;
use crate::model::existence;
use crate::model::requests::{Code, DiffRequest, DiffResult, Failure};

const DESTROY: &str = ", which `pulumi destroy` reads only with `--run-program`";

impl Stack<'_> {
    /// Warns about a planned replacement that loses data. With `protectData` it fails if the engine would act on the plan.
    pub(super) fn name_lost_data(
        self,
        entry: &Entry,
        request: &DiffRequest,
        result: &mut DiffResult,
        is_binding: bool,
    ) -> Result<(), Failure> {
        if let Some(container) =
            entry.container().filter(|_| !result.replaces.is_empty() && entry.is_to_be_emptied(&request.olds))
        {
            result.warnings.push(format!(
                "{} will be emptied when it is deleted: its state has `{}`, which removes {}",
                entry.id,
                container.input(),
                container.contents()
            ));
        }
        let Some(cost) = entry.type_name.as_deref().filter(|_| !result.replaces.is_empty()).and_then(data::cost) else {
            return Ok(());
        };
        if entry.is_missing(&request.olds) {
            return Ok(());
        }
        let revert = self.revert_note(entry, &request.news).unwrap_or_default();
        if is_binding {
            self.check_data(entry, &format!("a change of {} would replace", result.replaces.join(", ")), &revert)?;
        }
        result.warnings.push(cost + &revert);
        Ok(())
    }

    /// Returns a warning if the entry must leave the state without a deletion. Objects and custom resources consult the
    /// claims themselves, because they may have versions and leftovers that must still go.
    ///
    /// # Errors
    ///
    /// The resource is protected, its replacement has failed, or this run cannot know whether another entry has it.
    pub(crate) fn spare(self, entry: &Entry, outputs: &Map) -> Result<Option<String>, Failure> {
        let (urn, id, claims) = (entry.urn.as_str(), &entry.id, &self.journal.claims);
        // A forced replacement compares no state, and `--continue-on-error` deletes the old entries after it has failed.
        if claims.is_deployment() && self.memory.calls().unknown.contains(urn) {
            return Err(Failure::Refused {
                code: Code::FailedPrecondition,
                message: format!(
                    "{id} was not deleted: the replacement failed, and the current resource may have the same identifier; \
                     run `pulumi up` without `--replace` to finish the clean-up"
                ),
            });
        }
        // The client has its own message for a create that it has resumed.
        let is_resumed = is_same(entry.region(), self.region) && self.journal.was_resumed(urn, id);
        let identity = entry.identity(outputs);
        let claim = match &identity {
            Some((key, mark @ Mark::Time(_))) if !is_resumed => claims.outranking(key, mark),
            _ => None,
        };
        let holder = match claim {
            Some(Claim::Created) => "the resource that this run created",
            Some(Claim::Current(_) | Claim::Listed(_)) => "its replacement in the state",
            // With `--continue-on-error`, the engine deletes the original although it has skipped the dependents. A role
            // would take its inline policies along, and the state would still list them.
            None if identity.is_some_and(|(key, _)| self.memory.calls().half_replaced.contains(&key)) => {
                return Err(Failure::Refused {
                    code: Code::FailedPrecondition,
                    message: format!(
                        "{id} was not deleted: its replacement failed, so other resources may still use it; fix that \
                         error and run `pulumi up` again"
                    ),
                });
            }
            None => return self.check_data(entry, "this run would delete", DESTROY).map(|()| None),
        };
        Ok(Some(format!("{id} was not deleted: {holder} has the same identifier")))
    }

    /// Records a deletion.
    pub(crate) fn deleted(self, entry: &Entry) {
        let (urn, mut calls) = (entry.urn.as_str(), self.memory.calls());
        self.journal.claims.forget(urn, &entry.id);
        calls.seen.insert(urn.to_owned());
        if let Some(replaced) = calls.replaced.get_mut(urn) {
            replaced.current.take_if(|current| current.id == entry.id);
        }
    }

    fn check_data(self, entry: &Entry, action: &str, advice: &str) -> Result<(), Failure> {
        let type_name = entry.type_name.as_deref().filter(|type_name| existence::is_stateful(type_name));
        match type_name.filter(|_| self.settings.protects_data_of(&entry.urn)) {
            None => Ok(()),
            Some(type_name) => Err(Failure::Refused {
                code: Code::FailedPrecondition,
                message: format!(
                    "{action} {type_name} {} and lose its data, which `protectData` forbids; to allow it, add {:?} to the \
                     provider's `allowDataLoss`{advice}",
                    entry.id,
                    entry.urn.name()
                ),
            }),
        }
    }
}
