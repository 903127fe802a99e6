//! Combines API, behavior and deployment changes into one list, worst first.

use std::collections::{BTreeMap, BTreeSet};

use metadata::model;
use serde::Serialize;

use super::behavior::{self, BehaviorKind};
use super::data_signs::{self, Unreviewed};
use super::deployment::{self, DeploymentKind};
use super::rows::{self, Affected, Row};
use super::{Base, Change, Changes, Impact, Kind, removed_types};
use crate::compat::behavior::Behavior;
use crate::compat::constraints::Constraints;
use crate::compat::inventory::{Inventory, module_of};
use crate::compat::names::Claims;

/// Changes that can destroy or strand resources, then those that fail deployments. Unlisted kinds sort after them.
const WORST_FIRST: &[Category] = &[
    Category::Api(Kind::ResourceRemoved),
    Category::Api(Kind::ResourceRenamed),
    Category::Api(Kind::IdentifierChanged),
    Category::Api(Kind::NewlyCreateOnly),
    Category::Behavior(BehaviorKind::HandlerRemoved),
    Category::Behavior(BehaviorKind::ResourceRetired),
    Category::Deployment(DeploymentKind::TagStyleLost),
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

/// Breaking changes that no compiler notices. The deployment section repeats them.
const ALSO_DEPLOYMENT: [Category; 3] = [
    Category::Behavior(BehaviorKind::HandlerRemoved),
    Category::Behavior(BehaviorKind::ResourceRetired),
    Category::Deployment(DeploymentKind::TagStyleLost),
];

/// Everything that a maintainer reviews before accepting a new state. Serializes like [`Changes`].
#[derive(Debug, Clone, Serialize)]
pub struct Review {
    base: Base,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) limits: Option<&'static str>,
    pub(super) changes: Vec<Entry>,
    /// Rows of the semantics files that name something that has changed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) rows: Vec<Row>,
    /// The changes to the rules that Check takes from cfn-lint.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) rules: Vec<String>,
    /// The values that the package cannot hold, apart from the accepted limits.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) gaps: Vec<String>,
    /// The types that are stores until a maintainer reviews them, whether or not they are accepted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) unreviewed: Vec<Unreviewed>,
    /// The tokens of the resources that own each changed type.
    #[serde(skip)]
    pub(super) owners: BTreeMap<String, Vec<String>>,
    /// The removed resource of each type that no remaining resource used.
    #[serde(skip)]
    pub(super) removed_owners: BTreeMap<String, String>,
}

/// An [`Impact`], or the one between them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Section {
    Breaking,
    /// Programs keep compiling, but can fail or behave differently on AWS.
    Deployment,
    Compatible,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
pub(super) enum Category {
    Api(Kind),
    Behavior(BehaviorKind),
    Deployment(DeploymentKind),
}

/// A [`Change`] of any category.
#[derive(Debug, Clone, Serialize)]
pub(super) struct Entry {
    pub module: String,
    pub impact: Section,
    pub kind: Category,
    pub token: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    pub why: &'static str,
    /// The place in [`Constraints`]. A nested property can occur at other paths than the shortest.
    #[serde(skip)]
    pub place: Option<String>,
    /// The name and the new value of the constraint.
    #[serde(skip)]
    pub fact: Option<(String, String)>,
}

impl Review {
    /// Starts from the API changes. `claims` attributes types to their resources.
    pub fn new(api: Changes, claims: &BTreeMap<String, Claims>) -> Self {
        let owners = api.changes.iter().filter_map(|Change { token, .. }| {
            let (module, _) = token.rsplit_once(':')?;
            let owners = claims.get(token)?.iter().map(|claim| format!("{module}:{}", claim.resource));
            Some((token.clone(), owners.collect()))
        });
        let (base, limits, owners) = (api.base, api.limits, owners.collect());
        let mut review = Self {
            base,
            limits,
            changes: Vec::new(),
            rows: Vec::new(),
            rules: Vec::new(),
            gaps: Vec::new(),
            unreviewed: Vec::new(),
            owners,
            removed_owners: BTreeMap::new(),
        };
        review.extend(api.changes.into_iter().map(Entry::from));
        review
    }

    /// Makes [`Review::markdown`] count the types that only removed resources used in `before`, instead of listing them.
    pub fn group_removed_types(&mut self, before: &Inventory) {
        let removed = self.changes.iter().filter(|entry| entry.kind == Category::Api(Kind::ResourceRemoved));
        self.removed_owners = removed_types::owners(before, &removed.map(|entry| entry.token.as_str()).collect());
    }

    /// Adds the behavior changes, and drops newly create-only paths of resources that had no update handler.
    pub fn add_behavior(&mut self, before: (&Inventory, &Behavior), after: (&Inventory, &Behavior)) {
        self.extend(behavior::changes(before, after));
        // Without an update handler, every change already replaced the resource.
        let replaces = [Category::Api(Kind::NewlyCreateOnly), Category::Behavior(BehaviorKind::MayNowReplace)];
        let was_immutable = |token: &str| before.1.resource(token).missing_handlers.contains("update");
        self.changes.retain(|entry| !(replaces.contains(&entry.kind) && was_immutable(&entry.token)));
    }

    /// Adds what changes for deployments alone. Afterward, every resource that behaves differently has an entry.
    pub fn add_constraints(&mut self, (inventory, before): (&Inventory, &Constraints), after: &Constraints) {
        let found = deployment::changes(inventory, before, after);
        // An input that AWS has removed becomes optional, which is no relief.
        let removed = found.iter().filter(|entry| entry.kind == Category::Deployment(DeploymentKind::RemovedByAws));
        let removed = BTreeSet::from_iter(removed.filter_map(|entry| Some((entry.token.as_str(), entry.name()?))));
        let owners = &self.owners;
        self.changes.retain(|entry| {
            let is_removed =
                |token: &String| entry.name().is_some_and(|name| removed.contains(&(token.as_str(), name)));
            entry.kind != Category::Api(Kind::NoLongerRequired) || !resources(owners, entry).any(is_removed)
        });
        self.extend(found);
        let named = BTreeSet::from_iter(self.changes.iter().map(|entry| &entry.token));
        let others = deployment::changed(before, after).filter(|token| !named.contains(token));
        let other = |token: &String| Entry::new(Category::Deployment(DeploymentKind::OtherChange), token, None);
        self.extend(Vec::from_iter(others.map(other)));
    }

    /// States that the baseline has no constraints.
    pub fn lack_constraints(&mut self) {
        self.limits =
            Some("The base has no `_constraints.txt`, so changes that only a deployment notices are not listed.");
    }

    /// Lists the changes to the rules that Check takes from cfn-lint, one line for each.
    pub fn add_rules(&mut self, lines: Vec<String>) {
        self.rules.extend(lines);
    }

    /// Lists the values that the schemas allow and the package cannot hold, one line for each.
    pub fn add_gaps(&mut self, lines: Vec<String>) {
        self.gaps.extend(lines);
    }

    /// Lists the `resources` that are not reviewed in `existence.yaml`, if that is among the semantics `files`.
    pub fn add_unreviewed(&mut self, resources: &[model::Resource], files: &[(String, String)]) {
        let Some((file, text)) = files.iter().find(|(file, _)| file.ends_with("existence.yaml")) else { return };
        self.unreviewed = data_signs::find(file, text, resources);
    }

    /// Lists the rows of semantics files, given by name and text, that name a changed type or property. Call it last.
    pub fn add_rows(&mut self, inventory: &Inventory, files: &[(String, String)]) {
        let mut changes = BTreeMap::<&str, Vec<Affected>>::new();
        for entry in &self.changes {
            // Without a path, other changes are not about the type as a whole.
            let is_whole = match entry.kind {
                Category::Behavior(kind) => {
                    entry.path.is_none() || matches!(kind, BehaviorKind::HandlerRemoved | BehaviorKind::HandlerAdded)
                }
                Category::Api(kind) => matches!(kind, Kind::IdentifierChanged | Kind::ResourceRemoved),
                Category::Deployment(kind) => kind == DeploymentKind::TagStyleLost,
            };
            let name = entry.name().filter(|_| !is_whole).map(|name| if name == "awsId" { "id" } else { name });
            let types =
                resources(&self.owners, entry).filter_map(|it| inventory.resources.get(it)?.cfn_type.as_deref());
            for cfn_type in types.filter(|_| is_whole || name.is_some()) {
                changes
                    .entry(cfn_type)
                    .or_default()
                    .push(Affected { name: name.map(str::to_owned), line: entry.line() });
            }
        }
        self.rows = files.iter().flat_map(|(file, text)| rows::find(file, text, &changes)).collect();
    }

    /// Returns one line per change with this impact.
    pub fn lines(&self, impact: Impact) -> Vec<String> {
        self.section(impact.into()).map(Entry::line).collect()
    }

    /// Returns one line per change that keeps compiling but can fail or behave differently on AWS.
    pub fn deployment_lines(&self) -> Vec<String> {
        self.section(Section::Deployment).map(Entry::line).collect()
    }

    pub(super) fn section(&self, section: Section) -> impl Iterator<Item = &Entry> {
        let is_repeated = move |entry: &Entry| section == Section::Deployment && ALSO_DEPLOYMENT.contains(&entry.kind);
        self.changes.iter().filter(move |entry| entry.impact == section || is_repeated(entry))
    }

    fn extend(&mut self, entries: impl IntoIterator<Item = Entry>) {
        self.changes.extend(entries);
        self.changes.sort_by_key(|entry| {
            let rank = WORST_FIRST.iter().position(|kind| *kind == entry.kind).unwrap_or(WORST_FIRST.len());
            (entry.impact, rank, entry.kind)
        });
    }
}

/// The token of an entry, and the resources that own it if it is a type.
fn resources<'r>(owners: &'r BTreeMap<String, Vec<String>>, entry: &'r Entry) -> impl Iterator<Item = &'r String> {
    owners.get(&entry.token).into_iter().flatten().chain([&entry.token])
}

impl Category {
    fn describe(self) -> (Section, &'static str, &'static str) {
        match self {
            Self::Api(kind) => (kind.impact().into(), kind.label(), kind.why()),
            Self::Behavior(kind) => kind.describe(),
            Self::Deployment(kind) => kind.describe(),
        }
    }
}

impl Entry {
    pub(super) fn new(kind: Category, token: &str, path: Option<&str>) -> Self {
        let (impact, _, why) = kind.describe();
        let (module, token, path) = (module_of(token).to_owned(), token.to_owned(), path.map(str::to_owned));
        Self { module, impact, kind, token, path, before: None, after: None, why, place: None, fact: None }
    }

    /// The last name in the path.
    fn name(&self) -> Option<&str> {
        self.path.as_ref()?.rsplit('/').find(|name| *name != "*")
    }

    pub(super) fn line(&self) -> String {
        format!("{}: {}", self.subject(), self.label())
    }

    pub(super) fn subject(&self) -> String {
        self.path.as_ref().map_or_else(|| self.token.clone(), |path| format!("{}.{path}", self.token))
    }

    pub(super) fn label(&self) -> &'static str {
        match self.kind {
            Category::Api(Kind::Retyped) if self.impact == Section::Compatible => "type widened",
            kind => kind.describe().1,
        }
    }
}

impl From<Change> for Entry {
    fn from(Change { module, impact, kind, token, path, before, after, why }: Change) -> Self {
        Self {
            module,
            impact: impact.into(),
            kind: Category::Api(kind),
            token,
            path,
            before,
            after,
            why,
            place: None,
            fact: None,
        }
    }
}

impl From<Impact> for Section {
    fn from(impact: Impact) -> Self {
        match impact {
            Impact::Breaking => Self::Breaking,
            Impact::Compatible => Self::Compatible,
        }
    }
}
