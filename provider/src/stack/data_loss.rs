//! The warnings of a Diff whose replacement loses data or cannot finish, and the error of `protectData`.

use value::Map;

use super::{Entry, Stack, refused};
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::lifecycle::advice::data;
use crate::model::existence;
use crate::model::requests::{DiffResult, Failure};
use crate::step::{DiffKind, Planned};

impl Stack<'_> {
    /// Warns about a planned replacement that loses data. With `protectData` it fails if the engine would act on the plan.
    pub(super) fn check_data_loss(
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
            return Err(self.protected(entry, &action, "undo the change", kind.pulumi(&entry.urn)));
        }
        result.warnings.extend(entry.emptying_warning(outputs));
        if plan.take_back.is_some() {
            result.warnings.push(format!(
                "this revert deletes {} with whatever was written to it.\n  \
                 The program returns to the old resource that it had replaced.\n  \
                 next step: first copy any data that you still need.",
                entry.id
            ));
        } else {
            let cost = entry.type_name.as_deref().and_then(data::cost);
            result.warnings.extend(cost.map(|cost| format!("{action} this resource.{cost}")));
        }
        Ok(())
    }

    /// The error for an `action` that `protectData` forbids. `keep` is the step that avoids it.
    pub(super) fn protected(self, entry: &Entry, action: &str, keep: &str, pulumi: Pulumi<'_>) -> Failure {
        refused(format!(
            "{action} {} {} and lose its data, which `protectData` forbids.\n  \
             next step: to keep the data, {keep}.\n  \
             If you accept the loss, {}\n  \
             Afterward, remove that exemption and deploy, or a new resource of this name stays unprotected.{}",
            entry.type_name.as_deref().unwrap_or_default(),
            entry.id,
            self.settings.how_to_allow_loss(&entry.urn, pulumi),
            Topic::PROTECTED_DATA
        ))
    }
}

impl Entry {
    /// Announces that AWS rejects the delete at the end of a replacement that creates first.
    ///
    /// This needs a replacement that a changed input causes, not `--replace` or a resource option. It relies on the
    /// state, which has neither the resource's contents nor a protection that was turned on since the last read.
    pub(super) fn late_rejection(&self, outputs: &Map) -> Option<String> {
        let (condition, step) = match existence::deletion_protection(outputs) {
            Some(name) => (format!("because of the deletion protection in `{name}`"), "turn that off directly in AWS"),
            None if existence::must_be_empty(self.type_name.as_deref()?) && !self.is_to_be_emptied(outputs) => {
                ("unless it is empty".to_owned(), "empty it")
            }
            None => return None,
        };
        Some(format!(
            "AWS will refuse to delete {} {condition}.\n  \
             This run replaces it, and would fail only after its dependents have moved to the new resource.\n  \
             next step: if you no longer need the old resource or its data, first {step}.",
            self.id
        ))
    }
}
