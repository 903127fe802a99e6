//! Builds the JSON patch of an update, as a three-way merge of the old inputs, the new inputs and the live model.
//!
//! Start reading at [`decide`], which wraps [`build`]. That prepares the inputs and the model, runs [`Merge`], and repairs
//! the result.
//!
//! The handler gets the live model with the patch applied, and treats every value in it as a write. What becomes of a live
//! value depends on its origin, which [`crate::state::origins`] tracks:
//!
//! | origin | in the result | module |
//! |---|---|---|
//! | the program wrote it | as in the new program; a removed object goes whole | `walk`, `whole` |
//! | AWS filled it in | removed if a property beside it in a nested object changes | `siblings` |
//! | someone else set it, or unknown | kept, unless the program's inputs exclude it or it is empty and invalid | `derived`, `repair`, `excluded_entries`, `rejected_items` |
//!
//! `unconfirmed` adds the program's values that the model lacks or masks, `unlisted` protects the entries that others
//! have added to a list, `ignored` keeps live values under `ignoreChanges`, and `refused` makes the patch of a second attempt.
//! `audit` then finds the changes of others in lists that the result still undoes.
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
//! The passes share some names. `model` is the live value under CloudFormation names, and `live` is the same under SDK
//! names. A `Place` is the schema's type and marks at a path, and a row is an entry of a table in `cf-schemas/semantics`.
//! A mask is a placeholder such as `****`, which AWS returns for a secret. In the passes over lists, a name such as
//! `new_to_live` is a [pairing](crate::compare::pairing) of the new list with the live one.

mod audit;
mod conflict;
mod decision;
pub mod document;
mod edit;
mod live;
mod prepare;
mod prune;
mod released;
mod resend;
mod unlisted;
pub mod verify;

use std::borrow::Cow;
use std::collections::HashSet;
use std::fmt;

use metadata::view::Resource;
use serde_json::Value as Json;
use value::{Map, PropertyPath};

use crate::compare::input_context::InputPath;
use crate::compare::transforms::EditTransforms;
use crate::inputs::validate::Schema;
use crate::model::convert::{self, ConvertError};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::{Cursor, Mark};
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::model::updates::{self, KEPT};
use crate::state::masks;
use crate::state::origins::Origins;
use crate::state::stored::StoredState;
use edit::walk;
use live::LiveObject;
use prepare::{swapped, visible};
use prune::{derived, excluded_entries, refused, rejected_items, repair, siblings};
use resend::{omit, unconfirmed, write_only};

pub(crate) use audit::{Overwritten, OverwrittenValue};
pub(crate) use conflict::{Conflict, ConflictKind};
pub(crate) use decision::{Decision, Intent, Stop, decide};
pub(crate) use prepare::ignored::Preserved;
pub(crate) use prune::refused::Refusal;
pub(crate) use resend::restored::Restored;
pub(crate) use unlisted::Entries;

#[doc(hidden)]
pub use released::patch;

/// The inputs of a patch. `Debug` omits the model, whose secrets are unmarked.
#[derive(Clone, Copy)]
pub struct Update<'a> {
    /// The inputs of the last operation; `None` when the state has none.
    pub old: Option<&'a Map>,
    /// The desired inputs.
    pub new: &'a Map,
    /// The live model.
    pub model: &'a Json,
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
    pub resend: Resend,
    /// The type's schema. Without it, fewer invalid values are found.
    pub schema: Option<&'a Schema>,
    pub ignore_changes: &'a IgnoreChanges,
    /// The state that knows the origins of the live values. Without it, all are unknown.
    pub state: Option<&'a StoredState>,
    /// Set for a second attempt.
    pub refusal: Option<Refusal<'a>>,
}

impl Options<'_> {
    fn origins(self, update: Update<'_>, live: &Map) -> Origins {
        self.state.map_or(Origins::Foreign, |state| state.origins(live, update.old.unwrap_or(&Map::new())))
    }

    /// The paths whose unwritten values stay beside a change: the ignored ones, and those that the handler needs.
    fn kept_paths(self, resource: Resource) -> Vec<PropertyPath> {
        let needed = updates::targets(&KEPT, resource)
            .map(|(_, target)| target.path.split('/').fold(PropertyPath::new(), |path, name| path.join(name)));
        needed.chain(self.ignore_changes.paths().iter().cloned()).collect()
    }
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

struct Built {
    /// Empty if nothing changes.
    patch: document::Patch,
    /// The unlisted entries that the patch would remove.
    blocking: Vec<Entries>,
}

/// Builds the patch. It fails if the model or an input cannot be converted.
fn build(resource_type: ResourceType, requested: Update<'_>, options: Options<'_>) -> Result<Built, ConvertError> {
    let object = Object::of(resource_type);
    let none = Map::new();
    let old = requested.old.unwrap_or(&none);

    // Restate the changes that the handler could not see, such as the removal of a write-only value.
    let visible = visible::Inputs::of(resource_type.resource, requested, options.ignore_changes);
    let restated = visible.update(requested);

    // If someone has exchanged `{block: {}}` for `{count: {}}`, treat `count` as an old input, so that the merge removes it.
    let live = convert::from_cfn(restated.model, resource_type.properties())?;
    let swapped = options.state.and_then(|state| swapped::take_over(state, restated, &live, object));
    let update = Update { old: swapped.as_ref().or(restated.old), ..restated };

    // No rule of the merge may mistake an unlisted tag for the program's, or a mask for a value.
    let mut unlisted = options.state.map(|state| state.unlisted(old, update.new, &live)).unwrap_or_default();
    let model = unlisted::set_aside(&unlisted, update.model);
    let masked = match &model {
        Cow::Borrowed(_) => Cow::Borrowed(&live),
        Cow::Owned(model) => Cow::Owned(convert::from_cfn(model, resource_type.properties())?),
    };
    let filled = masks::filled_plain(old, &masked, object);
    let unmasked = LiveObject { model: &model, live: &filled };

    let merge = Merge {
        resource_type,
        update: Update { model: &model, ..update },
        has_removal: visible.has_removal,
        unmasked,
        masked: &masked,
        options,
    };
    let Merged { mut patch, changed, omitted } = merge.run()?;

    // Find the entries of others that the patch would remove, and put their tags back.
    excluded_entries::exempt(&mut unlisted, resource_type.resource, &live, update.new);
    rejected_items::exempt(&mut unlisted, resource_type.resource, update.model);
    let mut blocking = unlisted::blocking(&patch, &unlisted, &model);
    if !patch.is_empty() && unlisted.iter().any(|list| list.are_tags) {
        blocking.extend(unlisted::restore(&mut patch, &unlisted, object, unmasked, update)?);
    }

    // A value that AWS would reject is no reason for an update by itself.
    if !patch.is_empty() {
        repair::remove_invalid_values(&mut patch, resource_type, update, options.schema)?;
        excluded_entries::remove(&mut patch, resource_type.resource, update);
        rejected_items::remove(&mut patch, resource_type.resource, update);
        refused::remove(&mut patch, resource_type, update, &live, options, &changed)?;
        patch.leave_untouched(&omitted);
    }
    Ok(Built { patch, blocking })
}

/// Applies the program to a model without unlisted tags.
struct Merge<'a> {
    resource_type: ResourceType,
    update: Update<'a>,
    /// Whether the program removes a write-only value that had an effect.
    has_removal: bool,
    /// The model, with the old inputs in place of its masks.
    unmasked: LiveObject<'a>,
    /// The model as it was read, under SDK names.
    masked: &'a Map,
    options: Options<'a>,
}

struct Merged {
    patch: document::Patch,
    /// The pointers of the nested objects in which the program changes a property.
    changed: HashSet<String>,
    /// The top-level properties that must stay as they were read, because the update sends only tags.
    omitted: Vec<&'static str>,
}

impl Merge<'_> {
    fn run(self) -> Result<Merged, ConvertError> {
        let Self { resource_type, update, has_removal, unmasked, options, .. } = self;
        let object = Object::of(resource_type);
        let none = Map::new();
        let old = update.old.unwrap_or(&none);

        let transforms = EditTransforms::of(resource_type, old, update.new);
        let at = transforms.root();

        // The program's changes.
        let mut patch = document::Patch::default();
        patch.spares_read_only = options.refusal.is_some_and(Refusal::is_about_read_only);
        walk::members(&mut patch, object, old, update.new, unmasked, at)?;

        // The unchanged values that the handler would otherwise lose.
        let mut omitted = Vec::new();
        if !patch.is_empty() || options.resend == Resend::Always || has_removal {
            omitted = self.omitted_beside_tags(&patch, at.second)?;
            self.resend(&mut patch, &omitted, at.second)?;
        }
        if patch.is_empty() && has_removal {
            restate_one(&mut patch, object, update);
        }

        // The live values that the changes make stale.
        let mut changed = HashSet::new();
        if !patch.is_empty() {
            derived::remove_from_model(&mut patch, object, update.new, unmasked);
            changed = siblings::remove(&mut patch, resource_type, update, unmasked.live, options, at.second);
        }

        patch.unreadable = transforms.unreadable();
        Ok(Merged { patch, changed, omitted })
    }

    /// Adds the unchanged values that the read does not show, except for the `omitted` properties.
    fn resend(
        &self,
        patch: &mut document::Patch,
        omitted: &[&'static str],
        at: InputPath<'_>,
    ) -> Result<(), ConvertError> {
        let Self { resource_type, update, unmasked, masked, options, .. } = *self;
        let verdicts = omit::Verdicts::of(resource_type.resource, update, options, omitted);
        write_only::add(patch, &verdicts, Object::of(resource_type), (update, options), unmasked, at)?;
        let read = LiveObject { live: masked, ..unmasked };
        unconfirmed::resend(patch, resource_type, update.new, read, &verdicts, options)
    }

    /// The paths of the `tags-only` rows, if the program's `changes` and all other resent values are tags.
    fn omitted_beside_tags(
        &self,
        changes: &document::Patch,
        at: InputPath<'_>,
    ) -> Result<Vec<&'static str>, ConvertError> {
        let resource = self.resource_type.resource;
        let tags = resource.tags().and_then(|tags| resource.properties().get(tags.property));
        let has_only_tags = |patch: &document::Patch| tags.is_some_and(|tags| patch.is_within(tags.cfn_name()));
        let paths = omit::beside_tags(resource, self.update, self.options);
        if paths.is_empty() || self.has_removal || !has_only_tags(changes) {
            return Ok(Vec::new());
        }

        let mut others = document::Patch::default();
        self.resend(&mut others, &paths, at)?;
        Ok(if has_only_tags(&others) { paths } else { Vec::new() })
    }
}

/// Sets one updatable value to what it is, preferably a scalar, because an empty patch would not be sent.
fn restate_one(patch: &mut document::Patch, object: Object, update: Update<'_>) {
    let is_free = |marks: Cursor| {
        let restrictions = [Mark::CreateOnly, Mark::ReadOnly, Mark::Conditional, Mark::WriteOnly];
        restrictions.into_iter().all(|mark| !marks.covered(mark) && !marks.below(mark))
    };
    let free = object.properties.iter().filter(|property| property.input() && is_free(object.place(*property).marks));
    let present = free.filter_map(|property| Some((property.cfn_name(), update.model.get(property.cfn_name())?)));
    if let Some((name, json)) = present.min_by_key(|(_, json)| json.is_null() || json.is_array() || json.is_object()) {
        patch.at(name, |patch| patch.replace(json.clone()));
    }
}
