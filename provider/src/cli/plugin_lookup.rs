//! Lists plugin binaries in the order in which the engine considers them: the project's, `PATH`, the plugin cache.

use std::path::PathBuf;

use anyhow::Result;

use super::plugin_cache::{PluginCache, binary_in};
use super::project::Project;
use super::variable;

/// A binary that the engine loads for matching requests.
pub(super) struct Candidate {
    pub(super) binary: PathBuf,
    /// The requested version that it serves; `None` serves all.
    pub(super) version: Option<String>,
    pub(super) origin: &'static str,
}

/// The binaries that some request can reach.
pub(super) fn candidates(project: Option<&Project>) -> Result<Vec<Candidate>> {
    let cache = PluginCache::locate()?;
    let declared = project.into_iter().flat_map(Project::plugins).map(|(directory, version)| Candidate {
        binary: binary_in(&directory),
        version,
        origin: "the project file",
    });
    let ambient = on_path().map(|binary| Candidate { binary, version: None, origin: "PATH" });
    let cached = cache.versions()?.into_iter().rev().map(|version| Candidate {
        binary: cache.binary(&version),
        version: Some(version.to_string()),
        origin: "the plugin cache",
    });

    let mut reachable: Vec<Candidate> = Vec::new();
    for candidate in declared.chain(ambient).chain(cached) {
        if !reachable.iter().any(|earlier| earlier.version.is_none() || earlier.version == candidate.version) {
            reachable.push(candidate);
        }
    }
    Ok(reachable)
}

/// The plugin on `PATH`, which the engine prefers to every cached version.
pub(super) fn on_path() -> Option<PathBuf> {
    if variable("PULUMI_IGNORE_AMBIENT_PLUGINS").is_some_and(|value| value == "1" || value.eq_ignore_ascii_case("true"))
    {
        return None;
    }
    std::env::split_paths(&variable("PATH")?).map(|directory| binary_in(&directory)).find(|binary| binary.is_file())
}
