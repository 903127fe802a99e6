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
    /// `None` for the store's own backend.
    pub backend: Option<String>,
    /// Type tokens by name.
    pub resources: BTreeMap<String, String>,
    /// The canonical `stack_dir`, empty if the request had none. `None` in the artifacts of release 45cd0f6.
    pub folder: Option<String>,
    pub moved_from: Option<String>,
    /// Compile has no way to return warnings, so Plan and Apply report them.
    #[serde(default)]
    pub warnings: Vec<String>,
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
    /// Converts resource names to URNs. A URN may name a resource that is only in the state.
    pub(crate) fn target_urns(&self, targets: &[String]) -> Result<Vec<String>> {
        let resolve = |target: &String| match self.resources.get(target) {
            Some(token) => Ok(self.urn(target, token)),
            None if Urn::parse(target).is_ok() && !target.contains('*') => Ok(target.clone()),
            None => Err(Error::unknown("targets", "resource", target, self.resources.keys().map(String::as_str))),
        };
        targets.iter().map(resolve).collect()
    }

    /// Rejects a URN that is neither in the program nor in the state.
    pub(crate) fn check_targets<'a>(&self, urns: &[String], in_state: impl Iterator<Item = &'a str>) -> Result<()> {
        if urns.is_empty() {
            return Ok(());
        }
        let declared = self.resources.iter().map(|(name, token)| self.urn(name, token));
        let known: BTreeSet<_> = declared.chain(in_state.map(String::from)).collect();
        match urns.iter().find(|urn| !known.contains(*urn)) {
            Some(urn) => Err(Error::unknown("targets", "resource", urn, known.iter().map(String::as_str))),
            None => Ok(()),
        }
    }

    fn urn(&self, name: &str, token: &str) -> String {
        format!("urn:pulumi:{}::{PROJECT}::{token}::{name}", self.stack)
    }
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
