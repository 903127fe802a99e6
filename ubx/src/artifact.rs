//! The artifact: a Pulumi project and a manifest, identified by the digest of its files.

use std::collections::BTreeMap;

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

#[derive(Serialize, Deserialize)]
pub(crate) struct Manifest {
    pub format: u32,
    pub stack: String,
    pub runtime: Runtime,
    /// `None` for the store's own backend.
    pub backend: Option<String>,
    /// Type tokens by name.
    pub resources: BTreeMap<String, String>,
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
    /// Converts resource names to URNs. A URN may name a resource that is only in the state, so the engine checks it.
    pub(crate) fn target_urns(&self, targets: &[String]) -> Result<Vec<String>> {
        let resolve = |target: &String| match self.resources.get(target) {
            Some(token) => Ok(format!("urn:pulumi:{}::{PROJECT}::{token}::{target}", self.stack)),
            None if Urn::parse(target).is_ok() && !target.contains('*') => Ok(target.clone()),
            None => Err(Error::unknown("targets", "resource", target, self.resources.keys().map(String::as_str))),
        };
        targets.iter().map(resolve).collect()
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
