//! Keeps a copy of a stack from updating or deleting the source's resources.
//!
//! In the same region, only the Delete of a resource that holds data is refused, until the user consents.
//!
//! A resource stays in its region when the provider's changes. For the provider, the state of `prod` that was imported
//! into a stack in another region therefore looks like `prod` after a change of region, except for the name in its URNs.
//! The Go provider would look for the resources in the new region, and leave those of `prod` alone.
//!
//! A stack that was renamed cannot be distinguished from a copy, so the stricter rule applies only while the regions differ. Either
//! can move a resource with `--replace`, which leaves the old one in AWS. A destroy still fails, because nothing else keeps
//! it from going on to the source's global resources.
//!
//! It does not cover global resources without data, such as roles, nor a copy whose URNs have the source's names. Nor does it cover
//! a resource whose state does not record its stack yet, which a refresh or an update in the source adds.

use aws::config::region::is_same;
use lifecycle::Failure;
use lifecycle::diagnostics::{Pulumi, Topic};
use lifecycle::model::existence::is_stateful;
use sha2::{Digest as _, Sha256};
use value::Urn;

use super::{DeleteAction, Entry, Stack};

impl Stack<'_> {
    /// Records the stack of an entry that is in the provider's region, or that is global and holds data.
    ///
    /// The digest is never replaced. A refresh uses the provider's settings from the state, so the first one of a copy
    /// still runs in the source's region.
    pub(super) fn record_owner(self, entry: &mut Entry) {
        let is_here = match &entry.placement.region {
            Some(region) => is_same(region, self.region),
            None => self.is_deployment() && entry.is_global() && entry.type_name.as_deref().is_some_and(is_stateful),
        };
        if entry.placement.stack.is_none() && is_here {
            entry.placement.stack = Some(digest(&entry.urn));
        }
    }

    /// Whether the entry is in another region, and another stack has recorded it.
    pub(super) fn is_foreign(self, entry: &Entry) -> bool {
        !is_same(&entry.region, self.region) && entry.has_other_owner()
    }

    /// Decides on a Delete that its table allows. `has_successor` is true if the program's resource is now another entry.
    pub(super) fn delete_if_owned(self, entry: &Entry, has_successor: bool) -> Result<DeleteAction, Failure> {
        if !has_successor || !self.is_foreign(entry) {
            return self.check_owner(entry, "deleted").map(|()| DeleteAction::Proceed);
        }

        let (id, old) = (&entry.id, self.regions(entry).0);
        let warning = format!(
            "{id} leaves the state but stays in {old}, because a stack or project of another name deployed it.\n  \
             next step: if this stack is a copy of another, do not destroy it, because both still share global resources \
             such as roles. If you renamed the stack or moved the resource into it, delete the old resource in {old} yourself when you no longer need it.{}",
            Topic::COPIED_STACK
        );
        Ok(DeleteAction::Skip { warning })
    }

    /// Fails for a foreign entry. `refusal` is the step that does not run.
    pub(super) fn check_owner(self, entry: &Entry, refusal: &str) -> Result<(), Failure> {
        if !self.is_foreign(entry) {
            return Ok(());
        }

        let (old, new) = self.regions(entry);
        Err(Failure::refused(format!(
            "{} was not {refusal}, because a stack or project of another name deployed it in {old}, and this one uses \
             {new}.\n  \
             next step: if this stack was only renamed, deploy it with the provider's region set to {old} again.\n  \
             If it is a copy of another, empty the state of the copy, which changes nothing in AWS:\n    \
             {}{}",
            entry.id,
            Pulumi::empty_state(),
            Topic::COPIED_STACK
        )))
    }
}

impl Entry {
    pub(super) fn has_other_owner(&self) -> bool {
        self.placement.stack.as_deref().is_some_and(|owner| owner != digest(&self.urn))
    }
}

/// The names themselves would be rewritten together with the URNs of a copy.
fn digest(urn: &Urn) -> String {
    hex::encode(&Sha256::digest([urn.project(), urn.stack()].join("\0"))[..8])
}
