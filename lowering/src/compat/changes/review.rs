//! Combines API and behavior changes into one list, worst first.

use std::collections::BTreeMap;

use serde::Serialize;

use super::behavior::{self, BehaviorKind};
use super::{Base, Change, Changes, Impact, Kind};
use crate::compat::behavior::Behavior;
use crate::compat::inventory::Inventory;
use crate::compat::names::Claims;

/// Changes that can destroy or strand resources, then those that fail deployments. Unlisted kinds sort after them.
const WORST_FIRST: &[Category] = &[
    Category::Api(Kind::ResourceRemoved),
    Category::Api(Kind::ResourceRenamed),
    Category::Api(Kind::IdentifierChanged),
    Category::Api(Kind::NewlyCreateOnly),
    Category::Behavior(BehaviorKind::HandlerRemoved),
    Category::Behavior(BehaviorKind::ResourceRetired),
    Category::Behavior(BehaviorKind::MayNowReplace),
    Category::Behavior(BehaviorKind::ReplacementOrderChanged),
    Category::Api(Kind::PropertyRedirected),
    Category::Api(Kind::PropertyRemoved),
    Category::Api(Kind::PropertyRenamed),
    Category::Api(Kind::RequiredPropertyAdded),
    Category::Api(Kind::NewlyRequired),
    Category::Api(Kind::NewlyReadOnly),
    Category::Api(Kind::NoLongerInput),
    Category::Api(Kind::Retyped),
    Category::Api(Kind::NewlyWriteOnly),
];

/// Everything that a maintainer reviews before accepting a new state. Serializes like [`Changes`].
#[derive(Debug, Clone, Serialize)]
pub struct Review {
    base: Base,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) limits: Option<&'static str>,
    pub(super) changes: Vec<Entry>,
    /// The token of the first resource that owns each added type.
    #[serde(skip)]
    pub(super) owners: BTreeMap<String, String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
pub(super) enum Category {
    Api(Kind),
    Behavior(BehaviorKind),
}

/// A [`Change`] of either category.
#[derive(Debug, Clone, Serialize)]
pub(super) struct Entry {
    pub module: String,
    pub impact: Impact,
    pub kind: Category,
    pub token: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    pub why: &'static str,
}

impl Review {
    /// Starts from the API changes. `claims` attributes added types to their resources.
    pub fn new(api: Changes, claims: &BTreeMap<String, Claims>) -> Self {
        let added = api.changes.iter().filter(|change| change.kind == Kind::TypeAdded);
        let owners = added.filter_map(|Change { token, .. }| {
            let (module, _) = token.rsplit_once(':')?;
            Some((token.clone(), format!("{module}:{}", claims.get(token)?.first()?.resource)))
        });
        let mut review = Self { base: api.base, limits: api.limits, changes: Vec::new(), owners: owners.collect() };
        review.extend(api.changes.into_iter().map(Entry::from));
        review
    }

    /// Adds the behavior changes, and drops newly create-only paths of resources that had no update handler.
    pub fn add_behavior(&mut self, before: (&Inventory, &Behavior), after: (&Inventory, &Behavior)) {
        self.extend(behavior::changes(before, after));
        // Without an update handler, every change already replaced the resource.
        let replaces = [Category::Api(Kind::NewlyCreateOnly), Category::Behavior(BehaviorKind::MayNowReplace)];
        let was_immutable = |token: &str| before.1.resource(token).missing_handlers.contains("update");
        self.changes.retain(|entry| !(replaces.contains(&entry.kind) && was_immutable(&entry.token)));
    }

    /// Returns one line per change with this impact.
    pub fn lines(&self, impact: Impact) -> Vec<String> {
        let entries = self.changes.iter().filter(|entry| entry.impact == impact);
        entries.map(|entry| format!("{}: {}", entry.subject(), entry.label())).collect()
    }

    fn extend(&mut self, entries: impl IntoIterator<Item = Entry>) {
        self.changes.extend(entries);
        self.changes.sort_by_key(|entry| {
            let rank = WORST_FIRST.iter().position(|kind| *kind == entry.kind).unwrap_or(WORST_FIRST.len());
            (entry.impact, rank, entry.kind)
        });
    }
}

impl Entry {
    pub(super) fn subject(&self) -> String {
        self.path.as_ref().map_or_else(|| self.token.clone(), |path| format!("{}.{path}", self.token))
    }

    pub(super) fn label(&self) -> &'static str {
        match self.kind {
            Category::Api(Kind::Retyped) if self.impact == Impact::Compatible => "type widened",
            Category::Api(kind) => kind.label(),
            Category::Behavior(kind) => kind.describe().1,
        }
    }
}

impl From<Change> for Entry {
    fn from(Change { module, impact, kind, token, path, before, after, why }: Change) -> Self {
        Self { module, impact, kind: Category::Api(kind), token, path, before, after, why }
    }
}
