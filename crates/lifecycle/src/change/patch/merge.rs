//! The arguments of every pass: the [`Merge`] that it reads, and the [`Draft`] that it edits.

use std::cell::OnceCell;
use std::collections::HashSet;

use metadata::view::Resource;
use serde_json::Value as Json;
use value::{Map, PropertyPath};

use super::document::Patch;
use super::live::LiveObject;
use super::{Entries, Options, Update};
use crate::compare::transforms::EditTransforms;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::model::updates::{self, KEPT};
use crate::state::origins::Origins;
use crate::state::stored::Evidence;
use crate::state::unlisted::Unlisted;

/// One attempt at an update. No pass changes it.
pub(super) struct Merge<'a> {
    pub(crate) resource_type: ResourceType,
    pub(crate) options: Options<'a>,
    /// `None` if the state has no inputs.
    pub(crate) old: Option<&'a Map>,
    pub(crate) new: &'a Map,
    /// Whether the program removes a write-only value that had an effect.
    pub(crate) has_removal: bool,
    pub(crate) transforms: EditTransforms<'a>,
    /// The live model without the foreign entries of shared lists.
    pub(crate) read: View<'a>,
    /// Also without the unlisted tags of lists.
    pub(crate) masked: View<'a>,
    /// Also with the old inputs in place of the masks in `live`. Its `model` still has them.
    pub(crate) unmasked: View<'a>,
}

/// The live model as some passes see it. Its secrets are unmarked, so it must not be printed.
pub(super) struct View<'a> {
    /// Under CloudFormation names.
    pub(crate) model: &'a Json,
    /// Under SDK names.
    pub(crate) live: &'a Map,
    origins: OnceCell<Origins>,
    evidence: OnceCell<Evidence>,
}

/// What the passes have decided so far.
#[derive(Default)]
pub(super) struct Draft {
    /// Empty if nothing changes.
    pub(crate) patch: Patch,
    /// The entries of [`Merge::read`] that neither the old nor the new inputs have.
    pub(crate) unlisted: Vec<Unlisted>,
    /// Those among them that the patch would remove.
    pub(crate) blocking: Vec<Entries>,
    /// The pointers of the nested objects in which the program changes a property.
    pub(crate) changed: HashSet<String>,
    /// The top-level properties that must stay as they were read, because the update sends only tags or the like.
    pub(crate) omitted: Vec<&'static str>,
    /// Whether a second attempt sends a write-only value that the first one has omitted for that reason.
    pub(crate) repeats_action: bool,
}

impl<'a> Merge<'a> {
    pub(super) fn resource(&self) -> Resource {
        self.resource_type.resource
    }

    pub(super) fn object(&self) -> Object {
        Object::of(self.resource_type)
    }

    /// The argument of the rules that also run without a merge.
    pub(super) fn update(&self, view: &View<'a>) -> Update<'a> {
        Update { old: self.old, new: self.new, model: view.model }
    }

    /// The origins of the unwritten values in a view. Without a state, all are foreign.
    pub(super) fn origins<'v>(&self, view: &'v View<'_>) -> &'v Origins {
        let Some(state) = self.options.state else { return &Origins::Foreign };
        view.origins.get_or_init(|| state.origins(view.live, self.old.unwrap_or(&Map::new())))
    }

    /// What the state, if there is one, knows about the reads up to this view.
    pub(super) fn evidence<'v>(&self, view: &'v View<'_>) -> Option<&'v Evidence> {
        let state = self.options.state?;
        Some(view.evidence.get_or_init(|| state.evidence(view.live)))
    }

    /// The paths whose unwritten values stay beside a change: the ignored ones, and those that the handler needs.
    pub(super) fn kept_paths(&self) -> Vec<PropertyPath> {
        let needed = updates::targets(&KEPT, self.resource())
            .map(|(_, target)| target.path.split('/').fold(PropertyPath::new(), |path, name| path.join(name)));
        needed.chain(self.options.ignore_changes.paths().iter().cloned()).collect()
    }
}

impl<'a> View<'a> {
    pub(super) fn of(model: &'a Json, live: &'a Map) -> Self {
        Self { model, live, origins: OnceCell::new(), evidence: OnceCell::new() }
    }

    pub(super) fn root(&self) -> LiveObject<'a> {
        LiveObject { model: self.model, live: self.live }
    }
}
