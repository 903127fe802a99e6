//! The artifact: a Pulumi project and a manifest, identified by the digest of its files.

use std::collections::{BTreeMap, BTreeSet};

use ring::digest::{Context, SHA256};
use serde::{Deserialize, Serialize};
use value::Urn;

use crate::error::{Error, Result};
use crate::ir::Runtime;

/// The version of the stored format.
pub(crate) const FORMAT: u32 = 1;
/// The Pulumi project of every stack. It is part of each URN and of the state's path in the backend.
pub(crate) const PROJECT: &str = "ubx";
pub(crate) const MANIFEST_FILE: &str = "artifact.json";
pub(crate) const SECRETS_FILE: &str = "secrets.enc";
/// The configuration key under which a program reads its secrets, as one JSON object.
pub(crate) const SECRETS_KEY: &str = "secrets";

pub(crate) const AWS_PACKAGE: &str = "aws-native";

/// A provider's settings. An object with the signature key is a placeholder: for the secret that it names, or else for
/// an unknown value.
pub(crate) type Settings = serde_json::Map<String, serde_json::Value>;

/// File contents by name.
pub(crate) type Files = BTreeMap<String, String>;

pub(crate) struct Artifact {
    pub manifest: Manifest,
    /// All files, including the manifest.
    pub files: Files,
}

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Manifest {
    pub format: u32,
    pub stack: String,
    pub runtime: Runtime,
    /// `None` for the store's own backend, unless `inherits_backend` is set.
    pub backend: Option<String>,
    /// Whether the request named no backend, so that the server's `PULUMI_BACKEND_URL` applies.
    #[serde(default)]
    pub inherits_backend: bool,
    /// Type tokens by name.
    pub resources: BTreeMap<String, String>,
    /// The canonical `stack_dir`, empty if the request had none. A stored artifact may lack it.
    pub folder: Option<String>,
    /// The folder as `ORIGIN/PATH`, if it is in a Git repository with an origin.
    pub repository: Option<String>,
    pub moved_from: Option<String>,
    /// Compile has no way to return warnings, so Plan and Apply report them.
    #[serde(default)]
    pub warnings: Vec<String>,
    /// A null that the runtime cannot send. Plan and Apply fail for it, but not Compile, which a Destroy needs too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub omitted_null: Option<String>,
    #[serde(default)]
    pub providers: Vec<Provider>,
    #[serde(default)]
    pub graph: Vec<Vertex>,
}

/// An AWS provider of the program.
#[derive(Serialize, Deserialize)]
pub(crate) struct Provider {
    pub name: String,
    pub settings: Settings,
    pub resources: BTreeSet<String>,
}

/// A resource, provider or variable of the program.
#[derive(Serialize, Deserialize)]
pub(crate) struct Vertex {
    /// The name, if it is a resource.
    pub resource: Option<String>,
    /// Its dependencies other than its provider, as indexes into [`Manifest::graph`].
    pub needs: BTreeSet<usize>,
}

impl Artifact {
    pub(crate) fn from_files(files: Files) -> Result<Self> {
        let manifest = files.get(MANIFEST_FILE).and_then(|json| serde_json::from_str::<Manifest>(json).ok());
        let manifest = manifest.filter(|manifest| manifest.format == FORMAT).ok_or_else(|| {
            Error::invalid("artifact_uri", format!("the artifact is not in format {FORMAT}; run Compile again"))
        })?;
        Ok(Self { manifest, files })
    }
}

impl Manifest {
    /// Fails if a deployment would send another document than the IR has.
    pub(crate) fn require_sendable(&self) -> Result<()> {
        let reason = "the YAML runtime would omit this null; write the document as a string of JSON, or remove the key";
        self.omitted_null.as_ref().map_or(Ok(()), |location| Err(Error::invalid(location, reason)))
    }

    /// Converts resource names to URNs. Rejects wildcards, and leaves other targets to [`Self::resolve_targets`].
    pub(crate) fn target_urns(&self, targets: &[String]) -> Result<Vec<String>> {
        let resolve = |target: &String| match self.resources.get(target) {
            Some(token) => Ok(self.urn(target, token)),
            None if !target.contains('*') => Ok(target.clone()),
            None => Err(Error::unknown("targets", "resource", target, self.resources.keys().map(String::as_str))),
        };
        targets.iter().map(resolve).collect()
    }

    /// Returns URNs for the result of [`Self::target_urns`], which may name resources that are only in the state.
    pub(crate) fn resolve_targets<'a>(
        &self,
        targets: &[String],
        in_state: impl Iterator<Item = &'a str>,
    ) -> Result<Vec<String>> {
        if targets.is_empty() {
            return Ok(Vec::new());
        }

        let in_state = BTreeSet::from_iter(in_state.map(String::from));
        let declared = self.resources.iter().map(|(name, token)| self.urn(name, token));
        let known: BTreeSet<_> = declared.chain(in_state.iter().cloned()).collect();

        let mut urns = Vec::new();
        for target in targets {
            let is_named = |urn: &&String| cloud_resource(urn).is_some_and(|urn| urn.name() == target);
            let found = known.get(target).map_or_else(|| in_state.iter().filter(is_named).collect(), |urn| vec![urn]);
            if found.is_empty() {
                let is_urn = Urn::parse(target).is_ok();
                let candidates = if is_urn { Vec::from_iter(&known) } else { self.resources.keys().collect() };
                return Err(Error::unknown("targets", "resource", target, candidates.into_iter().map(String::as_str)));
            }
            urns.extend(found.into_iter().cloned());
        }

        self.check_dependencies(&urns, &in_state)?;
        Ok(urns)
    }

    /// Rejects targets that need a resource which neither exists nor is a target.
    fn check_dependencies(&self, targets: &[String], in_state: &BTreeSet<String>) -> Result<()> {
        let urn = |name: &String| Some(self.urn(name, self.resources.get(name)?));
        let is_target =
            |vertex: &&Vertex| vertex.resource.as_ref().and_then(urn).is_some_and(|it| targets.contains(&it));
        let mut pending = Vec::from_iter(self.graph.iter().filter(is_target).flat_map(|vertex| &vertex.needs));
        let (mut visited, mut missing) = (BTreeSet::new(), BTreeSet::new());
        while let Some(id) = pending.pop() {
            let Some(vertex) = self.graph.get(*id).filter(|_| visited.insert(id)) else { continue };
            if is_target(&vertex) || vertex.resource.as_ref().and_then(urn).is_some_and(|it| in_state.contains(&it)) {
                continue;
            }
            missing.extend(vertex.resource.iter().map(|name| format!("{name:?}")));
            pending.extend(&vertex.needs);
        }
        if missing.is_empty() {
            return Ok(());
        }
        let names = Vec::from_iter(missing).join(", ");
        Err(Error::invalid(
            "targets",
            format!("a target needs resources that do not exist yet; add the targets {names}"),
        ))
    }

    fn urn(&self, name: &str, token: &str) -> String {
        format!("urn:pulumi:{}::{PROJECT}::{token}::{name}", self.stack)
    }
}

/// Parses a URN, unless it is that of the stack or a provider.
pub(crate) fn cloud_resource(urn: &str) -> Option<Urn> {
    Urn::parse(urn).ok().filter(|urn| !urn.type_token().starts_with("pulumi:"))
}

/// Returns the name of the artifact with these files.
pub(crate) fn address(files: &Files) -> String {
    digest(files.iter().flat_map(|(name, content)| [name.as_str(), content]))
}

/// Returns the SHA-256 of length-prefixed strings, in hexadecimal.
pub(crate) fn digest<'a>(parts: impl IntoIterator<Item = &'a str>) -> String {
    let mut context = Context::new(&SHA256);
    for part in parts {
        context.update(&(part.len() as u64).to_be_bytes());
        context.update(part.as_bytes());
    }
    hex::encode(context.finish())
}
