//! A stack's record in its backend: its state and its tags.

use serde::Deserialize;
use serde_json::value::RawValue;
use value::Urn;

use crate::artifact::{AWS_PACKAGE, Settings, cloud_resource};
use crate::owner::{Owner, Tags};
use crate::program::PROVIDER_PREFIX;

#[derive(Default)]
pub(crate) struct Stack {
    pub tags: Tags,
    pub state: State,
}

/// The parts of the engine's state that the server needs.
#[derive(Default, Deserialize)]
pub(crate) struct State {
    resources: Option<Vec<Resource>>,
    pending_operations: Option<Vec<PendingOperation>>,
}

#[derive(Deserialize)]
struct Resource {
    urn: String,
    id: Option<String>,
    /// `URN::ID`.
    provider: Option<String>,
    inputs: Option<Box<RawValue>>,
    outputs: Option<Box<RawValue>>,
}

/// An AWS provider in the state.
pub(crate) struct StoredProvider<'a> {
    pub name: String,
    pub settings: Settings,
    resources: Vec<&'a Resource>,
}

#[derive(Deserialize)]
struct PendingOperation {
    resource: Resource,
    #[serde(rename = "type")]
    kind: String,
}

impl StoredProvider<'_> {
    pub(crate) fn resource_names(&self) -> impl Iterator<Item = &str> {
        self.resources.iter().filter_map(|resource| resource.urn.splitn(4, "::").last())
    }

    /// Returns the ARNs in outputs named `arn` or `…Arn`. Inputs are skipped: they may name another account or region.
    pub(crate) fn arns(&self) -> Vec<String> {
        let mut arns = Vec::new();
        for resource in &self.resources {
            let inputs = properties(resource.inputs.as_deref());
            for (key, value) in properties(resource.outputs.as_deref()) {
                if (key == "arn" || key.ends_with("Arn")) && !inputs.contains_key(&key) {
                    arns.extend(value.as_str().filter(|arn| arn.starts_with("arn:")).map(String::from));
                }
            }
        }
        arns
    }
}

fn properties(json: Option<&RawValue>) -> Settings {
    json.and_then(|json| serde_json::from_str(json.get()).ok()).unwrap_or_default()
}

impl State {
    /// Returns the providers that have resources, including interrupted creates.
    pub(crate) fn aws_providers(&self) -> Vec<StoredProvider<'_>> {
        let pending = self.pending_operations.iter().flatten().map(|operation| &operation.resource);
        let all = Vec::from_iter(self.resources.iter().flatten().chain(pending));
        let token = format!("{PROVIDER_PREFIX}{AWS_PACKAGE}");
        let mut providers = Vec::new();
        for provider in self.resources.iter().flatten() {
            let Some(urn) = Urn::parse(&provider.urn).ok().filter(|urn| urn.type_token() == token) else { continue };
            let reference = Some(format!("{}::{}", provider.urn, provider.id.as_deref().unwrap_or_default()));
            let resources = Vec::from_iter(all.iter().copied().filter(|resource| resource.provider == reference));
            if !resources.is_empty() {
                // The name of a default provider can end with the plugin's version.
                let name = if urn.name().starts_with("default") { "default" } else { urn.name() }.to_owned();
                providers.push(StoredProvider { name, settings: properties(provider.inputs.as_deref()), resources });
            }
        }
        providers
    }

    pub(crate) fn urns(&self) -> impl Iterator<Item = &str> {
        self.resources.iter().flatten().map(|resource| resource.urn.as_str())
    }

    /// Returns the cloud resources that a killed engine was creating. A refresh settles the other pending operations.
    pub(crate) fn pending_creates(&self) -> impl Iterator<Item = Urn> {
        let creates = self.pending_operations.iter().flatten().filter(|operation| operation.kind == "creating");
        creates.filter_map(|operation| cloud_resource(&operation.resource.urn))
    }

    /// Unlike [`Self::pending_creates`], this includes providers.
    pub(crate) fn has_pending_create(&self) -> bool {
        self.pending_operations.iter().flatten().any(|operation| operation.kind == "creating")
    }

    fn is_empty(&self) -> bool {
        self.urns().filter_map(cloud_resource).chain(self.pending_creates()).next().is_none()
    }
}

impl Stack {
    /// A stack without cloud resources has no owner.
    pub(crate) fn owner(&self) -> Option<Owner<'_>> {
        Owner::from_tags(&self.tags).filter(|_| !self.state.is_empty())
    }
}
