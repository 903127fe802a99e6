//! Selects the changes that affect the resources of one exported stack.
//!
//! A change is kept if the state has its type and, where it has a path, the resource has that input. A changed limit,
//! pattern or list of values is tested against the input. No value of an input is ever copied into the result.

mod constraint;
mod inputs;
mod text;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde::Serialize;
use serde_json::Value;

use self::constraint::{Constraint, Verdict};
use self::inputs::{Inputs, is_secret};
use super::behavior::BehaviorKind;
use super::deployment::DeploymentKind;
use super::review::{Category, Entry, Section};
use super::{Kind, Review};
use crate::compat::inventory::Inventory;

const EXTENSION_RESOURCE: &str = "aws-native:index:ExtensionResource";

/// What a refresh of the schemas changes for one stack.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StackReport {
    /// The number of this provider's resources.
    resources: usize,
    changes: Vec<Finding>,
    /// The number of changed constraints that every input meets.
    met: usize,
    /// The number of changes that cannot be tested: rules about combinations, and constraints on secrets.
    unchecked_rules: usize,
    unchecked_secrets: usize,
    /// The number of resources whose inputs no built-in schema describes.
    unchecked_extensions: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    limits: Option<&'static str>,
}

#[derive(Debug, Serialize)]
struct Finding {
    #[serde(flatten)]
    entry: Entry,
    /// The type of the resources. That of the entry can be a nested type.
    #[serde(rename = "resourceType")]
    resource_type: String,
    urns: Vec<String>,
}

/// Where a change shows in a resource.
enum Scope {
    Resource,
    /// An input that is set.
    Set,
    /// An input that is absent from its parent.
    Omitted,
    /// A value of an enum.
    Member,
    /// Only in a program's code.
    Code,
}

struct Candidate<'r> {
    entry: &'r Entry,
    /// The position in the review, which has the worst first.
    rank: usize,
    constraint: Option<Constraint>,
}

impl Review {
    /// Returns the changes for the entries of a stack's `resources`, which were deployed with the API `before`.
    pub fn for_stack(&self, resources: &[Value], before: &Inventory) -> StackReport {
        let mut candidates = HashMap::<&str, Vec<Candidate>>::new();
        for (rank, entry) in self.changes.iter().enumerate().filter(|(_, it)| it.impact != Section::Compatible) {
            let is_renamed = entry.kind == Category::Api(Kind::ResourceRenamed);
            let token = entry.before.as_deref().filter(|_| is_renamed).unwrap_or(&entry.token);
            candidates.entry(token).or_default().push(Candidate { entry, rank, constraint: Constraint::of(entry) });
        }

        let mut verdicts = BTreeMap::<(usize, &str), (Verdict, Vec<String>)>::new();
        let mut types = Vec::new();
        for resource in resources.iter().filter(|it| it["delete"] != true) {
            let Some(token) = resource["type"].as_str().filter(|it| it.starts_with("aws-native:")) else { continue };
            types.push(token);
            let inputs = Inputs::new(token, &resource["inputs"], before);
            let tokens = BTreeSet::from_iter(inputs.types().chain([token]));
            for candidate in tokens.into_iter().filter_map(|it| candidates.get(it)).flatten() {
                let Some(verdict) = candidate.verdict(&inputs, &resource["outputs"]) else { continue };
                let (worst, urns) = verdicts.entry((candidate.rank, token)).or_insert((verdict, Vec::new()));
                *worst = verdict.max(*worst);
                let urn = resource["urn"].as_str().unwrap_or_default();
                urns.extend((verdict == Verdict::Affected).then(|| urn.to_owned()));
            }
        }

        let count = |wanted| verdicts.values().filter(|(verdict, _)| *verdict == wanted).count();
        let [met, unchecked_rules, unchecked_secrets] = [Verdict::Met, Verdict::Untested, Verdict::Secret].map(count);
        let affected = verdicts.into_iter().filter(|(_, (verdict, _))| *verdict == Verdict::Affected);
        let changes = affected.map(|((rank, token), (_, urns))| Finding {
            entry: without_values(&self.changes[rank]),
            resource_type: token.to_owned(),
            urns,
        });
        StackReport {
            resources: types.len(),
            changes: changes.collect(),
            met,
            unchecked_rules,
            unchecked_secrets,
            unchecked_extensions: types.iter().filter(|it| **it == EXTENSION_RESOURCE).count(),
            limits: self.limits,
        }
    }

    /// Drops the changes that do not affect the stack.
    pub fn retain(&mut self, report: &StackReport) {
        let lines = BTreeSet::from_iter(report.changes.iter().map(|finding| finding.entry.line()));
        self.changes.retain(|entry| lines.contains(&without_values(entry).line()));
    }
}

/// A value that is no longer allowed is that of an input.
fn without_values(entry: &Entry) -> Entry {
    match entry.kind {
        Category::Deployment(DeploymentKind::ValuesLost) => Entry { after: None, ..entry.clone() },
        Category::Api(Kind::MemberRemoved) => Entry { path: None, ..entry.clone() },
        _ => entry.clone(),
    }
}

impl Candidate<'_> {
    /// Returns `None` if the change does not concern the resource.
    fn verdict(&self, inputs: &Inputs<'_>, outputs: &Value) -> Option<Verdict> {
        let entry = self.entry;
        // A nested type can have the token of a resource, as `ec2:SecurityGroupIngress` does.
        if !inputs.is_of(&entry.token) && !can_be_of_type(entry) {
            return None;
        }
        let (scope, Some(path)) = (scope(entry), entry.path.as_deref()) else {
            return match scope(entry) {
                Scope::Code => None,
                _ if entry.kind == Category::Deployment(DeploymentKind::ConstraintChanged) => Some(Verdict::Untested),
                _ => Some(Verdict::Affected),
            };
        };
        let is_renamed = entry.kind == Category::Api(Kind::PropertyRenamed);
        let path = entry.before.as_deref().filter(|_| is_renamed).unwrap_or(path);
        let (name, parents) = inputs.parents(&entry.token, path, entry.place.as_deref());

        let in_parent = |parent: &Value| match (&scope, parent.get(name).filter(|value| !value.is_null())) {
            _ if is_secret(parent) => Some(Verdict::Secret),
            (Scope::Omitted, value) => value.is_none().then_some(Verdict::Affected),
            (_, value) => value.map(|value| self.constraint.as_ref().map_or(Verdict::Affected, |it| it.test(value))),
        };
        // Other resources may read an output that AWS has removed.
        let is_removed = [Category::Api(Kind::PropertyRemoved), Category::Deployment(DeploymentKind::RemovedByAws)];
        let is_lost_output = is_removed.contains(&entry.kind) && inputs.is_of(&entry.token) && !outputs[path].is_null();
        match scope {
            Scope::Code => None,
            Scope::Resource => Some(Verdict::Affected),
            Scope::Member => {
                let verdict = |value: &Value| {
                    if is_secret(value) { Some(Verdict::Secret) } else { (value == path).then_some(Verdict::Affected) }
                };
                inputs.of_type(&entry.token).iter().copied().filter_map(verdict).max()
            }
            _ if is_lost_output => Some(Verdict::Affected),
            Scope::Set | Scope::Omitted => parents.into_iter().filter_map(in_parent).max(),
        }
    }
}

fn can_be_of_type(entry: &Entry) -> bool {
    let Category::Api(kind) = entry.kind else { return false };
    let members = [Kind::PropertyRemoved, Kind::PropertyRenamed, Kind::PropertyRedirected, Kind::Retyped];
    members.contains(&kind)
        || matches!(kind, Kind::RequiredPropertyAdded | Kind::NewlyRequired | Kind::MemberRemoved | Kind::TypeReplaced)
}

fn scope(entry: &Entry) -> Scope {
    match entry.kind {
        Category::Api(
            Kind::FunctionRemoved | Kind::TypeRemoved | Kind::TypeRenamed | Kind::MemberRenamed | Kind::NoLongerAlways,
        )
        | Category::Behavior(BehaviorKind::ArgumentsChanged | BehaviorKind::ResultChanged) => Scope::Code,
        Category::Behavior(BehaviorKind::HandlerRemoved) => Scope::Resource,
        Category::Api(Kind::RequiredPropertyAdded | Kind::NewlyRequired)
        | Category::Deployment(DeploymentKind::RequiredByAws) => Scope::Omitted,
        Category::Api(Kind::MemberRemoved) => Scope::Member,
        _ => Scope::Set,
    }
}
