//! What the rules need to know of the run that a call belongs to.

use metadata::view::Resource;
use value::{Map, Urn};

use crate::diagnostics::commands::ProviderFlags;
use crate::model::shared_lists::SharedList;
use crate::step::Steps;

/// A replaced resource that may still have its name.
#[derive(Clone)]
pub struct Namesake {
    pub urn: Urn,
    pub id: String,
    /// The id of the current entry, or `None` if this run replaces the resource.
    pub replaced_by: Option<String>,
}

/// The records of one run of the engine, as a configured provider sees them.
pub trait Records: Sync {
    /// What the earlier calls of each resource's step have found.
    fn steps(&self) -> &Steps;

    /// The id of the entry that this run's Diff has planned for, until a write takes its place.
    fn planned_id(&self, urn: &Urn) -> Option<String>;

    /// Whether this run has shown that the entry `id` is no longer the current one.
    fn is_replaced(&self, urn: &Urn, id: &str) -> bool;

    /// The replaced resource that has the name in `inputs`.
    fn namesake(&self, resource: Resource, inputs: &Map) -> Option<Namesake>;

    /// The flags that address this provider in the commands that messages print.
    fn flags(&self) -> ProviderFlags;

    /// Whether the setting `ignoreRules` lists the rule for this resource.
    fn ignores_rule(&self, rule: &str, urn: &Urn) -> bool;

    /// Whether the caller is the engine, and the provider resource is in its state.
    fn is_deployment(&self) -> bool;

    /// Identifies the run in each of its processes. Other callers than the engine have none, and so no drift job.
    fn id(&self) -> Option<String>;

    /// The generated name that an interrupted create of this resource has sent as `property`.
    fn interrupted_name(&self, urn: &str, property: &str) -> Option<String>;

    /// Tells the run that a separate resource has the item with this key in a list of the resource `owner`.
    fn announce_item(&self, list: &SharedList, owner: &str, item: &str);

    /// Whether any process of the run has [announced](Self::announce_item) the item.
    fn has_item(&self, list: &SharedList, owner: &str, item: &str) -> bool;
}
