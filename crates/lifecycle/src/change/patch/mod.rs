//! Builds the JSON patch of an update, as a three-way merge of the old inputs, the new inputs and the live model.
//!
//! Start reading at [`decide`], which wraps the [`passes`]. Their folders are the stages, and a new rule belongs in one:
//!
//! | stage | purpose | example |
//! |---|---|---|
//! | [`prepare`] | restates the inputs, and sets aside the live entries that are not the program's | an ignored path gets its live value |
//! | [`edit`] | applies the program's changes | a changed list is sent whole, and each element keeps what AWS added to its live partner |
//! | [`resend`] | adds the unchanged values that the read does not show | a write-only password goes into the live element that clearly is the program's |
//! | [`prune`] | removes the live values that are stale or that AWS would reject | `Iops` goes when the volume type becomes `gp2` |
//! | [`audit`] | checks what the result does to the changes of others, and stops | an edited list would reset a value that someone has changed |
//!
//! The entries that `prepare` sets aside are put back before the audit.
//!
//! The handler gets the live model with the patch applied, and treats every value in it as a write. What becomes of a live
//! value depends on its origin, which [`crate::state::origins`] tracks:
//!
//! | origin | in the result | module |
//! |---|---|---|
//! | the program wrote it | as in the new program; a removed object goes whole, except for its create-only values; tags are removed one by one | `walk`, `whole` |
//! | AWS filled it in: it appeared with one of our writes and is unchanged since | removed if a property directly beside it in a nested object changes | `siblings` |
//! | someone else set or changed it, or unknown, as after an import or in older state | kept, unless it is derived from a changed input, the program's inputs exclude it, or it is empty and invalid | `derived`, `repair`, `excluded_entries`, `rejected_items` |
//!
//! A value is derived from an input if it is another name of the same reference, or a property of a list element whose
//! type, mode or protocol changes.
//!
//! `unconfirmed` adds the program's values that the model lacks or masks, `unlisted` protects the entries that others
//! have added to a list, `ignored` keeps live values under `ignoreChanges`, `untouched` keeps them in the tags and indexes
//! that the program does not edit, and `refused` makes the patch of a second attempt.
//!
//! Create-only values are never changed. Read-only values are changed only if the program sets them, because schemas mark
//! some writable properties read-only. Write-only values are resent with every change, except those
//! that `omit` finds harmful, such as the code of a function.
//!
//! The inputs decide what to change, and the model decides how. Objects and maps are usually patched per key, and a changed
//! list is replaced as a whole. For example, the inputs change from `{logging: {level: info}}` to `{logging: {level: debug}}`.
//! If the model has `Logging: {Level: info}`, the patch replaces `/Logging/Level`. If the model lacks `Logging`, that
//! operation would fail, so the patch adds `/Logging` as a whole.
//!
//! Reordering an ordered list is an edit, so `edit` sends that list in the program's order, and the values of others follow
//! their items. Reordering an unordered list is no edit. If its items have write-only values, `resend` still sends it with
//! any other change, in the live order.
//!
//! The passes share some names. [`crate::state`] lists those of the versions of a resource, such as `model` and `live`.
//! A `Place` is the schema's type and marks at a path, and a row is an entry of a table in `cf-schemas/semantics`. A
//! mask is a placeholder such as `****`, which AWS returns for a secret. In the passes over lists, a name such as
//! `new_to_live` is a [pairing](crate::compare::pairing) of the new list with the live one.

mod audit;
mod conflict;
mod decision;
pub(crate) mod document;
mod edit;
mod live;
mod merge;
pub(crate) mod operation;
mod prepare;
mod prune;
mod resend;
pub(crate) mod reverted;
mod unlisted;
pub(crate) mod verify;

use std::fmt;

use serde_json::Value as Json;
use value::Map;

use crate::change::reordered;
use crate::inputs::validate::Schema;
use crate::model::convert::{ConvertError, Select, value_to_cfn};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::place::{Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::state::stored::StoredState;
use merge::{Draft, Merge};
use prune::{derived, excluded_entries, refused, rejected_items, repair, siblings};

pub(crate) use audit::LiveChange;
pub(crate) use conflict::Conflict;
pub(crate) use conflict::ConflictKind;
pub(crate) use decision::{Decision, Intent, Stop, decide};
pub(crate) use prepare::ignored::Preserved;
pub(crate) use prune::refused::Refusal;
pub(crate) use resend::restored::Restored;
pub(crate) use resend::retry::Retry;
pub use unlisted::Entries;

/// The inputs of a patch. `Debug` omits the model, whose secrets are unmarked.
#[derive(Clone, Copy)]
pub struct Update<'a> {
    /// The inputs of the last operation; `None` when the state has none.
    pub(crate) old: Option<&'a Map>,
    /// The desired inputs.
    pub(crate) new: &'a Map,
    /// The live model.
    pub(crate) model: &'a Json,
}

impl fmt::Debug for Update<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Update").field("old", &self.old).field("new", &self.new).finish_non_exhaustive()
    }
}

/// When unchanged write-only values are sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Resend {
    WithChanges,
    Always,
}

/// The context of a patch beyond the inputs and the model.
#[derive(Clone, Copy)]
pub(crate) struct Options<'a> {
    pub(crate) resend: Resend,
    /// The type's schema. Without it, fewer invalid values are found.
    pub(crate) schema: Option<&'a Schema>,
    pub(crate) ignore_changes: &'a IgnoreChanges,
    /// The state that knows the origins of the live values. Without it, all are unknown.
    pub(crate) state: Option<&'a StoredState>,
    /// Set for a second attempt.
    pub(crate) refusal: Option<Refusal<'a>>,
    /// Set if a failed update has left a failed status, and the program still has its edit.
    pub(crate) retry: Option<&'a Retry>,
}

/// The two names of a property or map entry.
#[derive(Clone, Copy)]
struct Names<'a> {
    sdk: &'a str,
    cfn: &'a str,
}

impl<'a> Names<'a> {
    /// The key of a map entry is never renamed.
    fn of_key(key: &'a str) -> Self {
        Self { sdk: key, cfn: key }
    }
}

/// The CloudFormation name and the place of a declared property or a map entry.
fn cfn_member(shape: Shape, name: &str) -> Option<(&str, Place)> {
    match shape {
        Shape::Declared(object) => object.properties.get(name).map(|it| (it.cfn_name(), object.place(it))),
        Shape::Entries(entries) => Some((name, entries.entry(name))),
        Shape::Items(_) | Shape::Leaf => None,
    }
}

/// Builds the patch. It fails if the model or an input cannot be converted.
fn build(resource_type: ResourceType, update: Update<'_>, options: Options<'_>) -> Result<Draft, ConvertError> {
    prepare::run(resource_type, update, options, passes)
}

/// Every pass of the merge, in order.
fn passes(merge: &Merge<'_>, draft: &mut Draft) -> Result<(), ConvertError> {
    edit::apply(merge, draft)?;
    for (path, target, list) in reordered::find(merge.resource(), merge.old.unwrap_or(&Map::new()), merge.new) {
        if let Some(list) = value_to_cfn(list, target.place, Select::Updatable)? {
            draft.patch.put(&format!("/{path}"), list, merge.read.model);
        }
    }
    resend::add(merge, draft)?;
    if !draft.patch.is_empty() {
        derived::remove(merge, draft);
        siblings::remove(merge, draft);
    }

    // The passes above see no unlisted tags. Those below work on the read itself.
    excluded_entries::exempt(merge, draft);
    rejected_items::exempt(merge, draft);
    unlisted::protect(merge, draft)?;
    resend::retry::add(merge, draft);

    // A value that AWS would reject is no reason for an update by itself.
    if !draft.patch.is_empty() || draft.patch.must_be_sent {
        repair::remove(merge, draft)?;
        excluded_entries::remove(merge, draft);
        rejected_items::remove(merge, draft);
        refused::remove(merge, draft)?;
        draft.patch.leave_untouched(&draft.omitted);
    }
    Ok(())
}
