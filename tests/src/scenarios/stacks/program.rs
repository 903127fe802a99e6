//! A program of related resources, and its registrations with the engine.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use anyhow::Result;
use protocol::pulumirpc::construct_request::PropertyDependencies;
use protocol::pulumirpc::{Alias, RegisterResourceRequest, RegisterResourceResponse, alias};
use serde::{Deserialize, Serialize};
use serde_json::json;
use value::Unknown;

use super::kind::{self, Kind};
use crate::harness::inline::{self, Monitor, lock};
use crate::harness::provider::structure;

pub(super) const PROJECT: &str = "stacks";
/// The regions between which the stack's config and `AWS_REGION` alternate.
pub(super) const REGIONS: [&str; 2] = ["eu-west-1", "eu-west-2"];
const SECOND_REGION: &str = "us-east-1";
/// The SDK versions between which a program alternates. The provider under test serves both.
pub(super) const VERSIONS: [&str; 2] = [env!("CARGO_PKG_VERSION"), "1.85.1000"];

/// Resource options. Those that name a resource name the one that the node refers to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Setting {
    DeleteBeforeReplace,
    ReplaceWith,
    DeletedWith,
    RetainOnDelete,
    /// An explicit provider in another region, or with a copy of `AWS_REGION`, as the published SDKs make it.
    SecondProvider,
}

/// One resource. Its values are small numbers, which [`kind::inputs`] spells out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Node {
    pub(super) kind: Kind,
    /// The logical name, which starts with the slot.
    pub(super) label: String,
    pub(super) alias: Option<String>,
    /// 0 for a generated name.
    pub(super) name: u8,
    pub(super) fixed: u8,
    /// 0 if the input is absent.
    pub(super) edited: u8,
    /// An earlier slot.
    pub(super) target: Option<usize>,
    pub(super) settings: BTreeSet<Setting>,
    pub(super) import: Option<String>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Program {
    pub(super) nodes: BTreeMap<usize, Node>,
    pub(super) has_other_region: bool,
    /// Whether the stack's config has no region, and the explicit provider copies `AWS_REGION`.
    pub(super) is_region_from_shell: bool,
    pub(super) has_other_shell_region: bool,
    /// The regions that the user has set on advice, by whether they are for the explicit provider.
    pub(super) advised_regions: BTreeMap<bool, String>,
    pub(super) has_other_version: bool,
    /// Whether it fails after its last resource, so that the engine deletes nothing.
    pub(super) throws: bool,
}

impl Node {
    pub(super) fn new(slot: usize, kind: Kind, name: u8, target: Option<usize>) -> Self {
        let settings = BTreeSet::new();
        Self { kind, label: format!("r{slot}"), alias: None, name, fixed: 0, edited: 0, target, settings, import: None }
    }

    pub(super) fn has(&self, setting: Setting) -> bool {
        self.settings.contains(&setting)
    }

    pub(super) fn urn(&self) -> String {
        format!("urn:pulumi:dev::{PROJECT}::{}::{}", self.kind.token(), self.label)
    }
}

/// The slot in a logical name, or in a URN that ends with one.
pub(super) fn slot_of(label: &str) -> Option<usize> {
    label.rsplit("::").next()?.strip_prefix('r')?.get(..1)?.parse().ok()
}

impl Program {
    pub(super) fn shell_region(&self) -> &'static str {
        REGIONS[usize::from(self.has_other_shell_region)]
    }

    /// The region in the stack's config.
    pub(super) fn configured_region(&self) -> Option<&str> {
        let written = (!self.is_region_from_shell).then(|| REGIONS[usize::from(self.has_other_region)]);
        self.advised_regions.get(&false).map(String::as_str).or(written)
    }

    pub(super) fn default_region(&self) -> &str {
        self.configured_region().unwrap_or(self.shell_region())
    }

    fn second_region(&self) -> &str {
        let written = if self.is_region_from_shell { self.shell_region() } else { SECOND_REGION };
        self.advised_regions.get(&true).map_or(written, String::as_str)
    }

    /// The region of the node's provider.
    pub(super) fn region_of(&self, node: &Node) -> &str {
        if node.has(Setting::SecondProvider) { self.second_region() } else { self.default_region() }
    }

    /// Whether every reference has a target, no two resources have one name, and no option claims what AWS does not do.
    pub(super) fn is_valid(&self) -> bool {
        self.nodes.iter().all(|(slot, node)| {
            let target = node.target.filter(|target| target < slot).and_then(|target| self.nodes.get(&target));
            let is_namesake = |other: &Node| other.kind == node.kind && other.name == node.name;
            node.target.is_some() == target.is_some()
                && target.map_or(!node.kind.needs_target(), |target| node.kind.can_refer_to(target.kind))
                && (node.kind.name(node.name).is_none()
                    || !self.nodes.range(..slot).any(|(_, other)| is_namesake(other)))
                && (!node.has(Setting::DeletedWith) || node.kind == Kind::Policy)
                && (!node.has(Setting::ReplaceWith) || target.is_some())
                && (!node.has(Setting::SecondProvider) || node.kind != Kind::Object)
        })
    }

    fn request(&self, node: &Node, target: Option<&RegisterResourceResponse>, second: &str) -> RegisterResourceRequest {
        let id = target.map(|target| if target.id.is_empty() { Unknown::String.sentinel() } else { &target.id });
        let inputs = kind::inputs(node, id);
        let urns = Vec::from_iter(target.map(|target| target.urn.clone()));
        let if_set = |setting| if node.has(setting) { urns.clone() } else { Vec::new() };
        let alias = |label: &String| Alias {
            alias: Some(alias::Alias::Urn(Node { label: label.clone(), ..node.clone() }.urn())),
        };
        let paths = node.kind.facts().create_only.iter().filter(|_| node.kind != Kind::Object);
        RegisterResourceRequest {
            r#type: node.kind.token(),
            name: node.label.clone(),
            custom: true,
            object: Some(structure(&inputs)),
            version: self.version(),
            provider: if node.has(Setting::SecondProvider) { second.to_owned() } else { String::new() },
            property_dependencies: [(node.kind.reference().to_owned(), PropertyDependencies { urns: urns.clone() })]
                .into_iter()
                .filter(|_| target.is_some())
                .collect(),
            replace_on_changes: paths.map(|path| path[1..].replace('/', ".")).collect(),
            aliases: node.alias.iter().map(alias).collect(),
            alias_specs: true,
            delete_before_replace: node.has(Setting::DeleteBeforeReplace),
            delete_before_replace_defined: node.has(Setting::DeleteBeforeReplace),
            retain_on_delete: Some(node.has(Setting::RetainOnDelete)),
            deleted_with: if_set(Setting::DeletedWith).concat(),
            replace_with: if_set(Setting::ReplaceWith),
            import_id: node.import.clone().unwrap_or_default(),
            dependencies: urns,
            ..Default::default()
        }
    }

    fn version(&self) -> String {
        VERSIONS[usize::from(self.has_other_version)].to_owned()
    }
}

impl inline::Program for Program {
    /// Registers one resource at a time, so that a history always takes the same course.
    async fn run(program: Arc<Mutex<Self>>, monitor: Monitor) -> Result<bool> {
        let program = lock(&program).clone();
        let mut second = String::new();
        if program.nodes.values().any(|node| node.has(Setting::SecondProvider)) {
            let request = RegisterResourceRequest {
                r#type: "pulumi:providers:aws-native".to_owned(),
                name: "second".to_owned(),
                custom: true,
                object: Some(structure(&json!({"region": program.second_region()}))),
                version: program.version(),
                ..Default::default()
            };
            let RegisterResourceResponse { urn, id, .. } = monitor.register(request).await?;
            second = format!("{urn}::{}", if id.is_empty() { Unknown::String.sentinel() } else { &id });
        }
        let mut registered = BTreeMap::new();
        for (slot, node) in &program.nodes {
            let request = program.request(node, node.target.and_then(|target| registered.get(&target)), &second);
            registered.insert(*slot, monitor.register(request).await?);
        }
        Ok(!program.throws)
    }
}
