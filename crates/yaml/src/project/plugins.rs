//! Locates provider executables in the way that the engine does.
#![allow(clippy::disallowed_methods, reason = "the engine's search depends on the environment")]

use std::env;
use std::path::{Path, PathBuf};

use semver::Version;

use super::files::{list_directory, read_source};
use crate::diagnostic::Diagnostics;
use crate::packages::descriptor::Descriptor;
use crate::syntax::{Node, NodeKind, reader};

/// Variables that change the engine's search outside the project.
const OVERRIDES: [&str; 2] = ["PULUMI_IGNORE_AMBIENT_PLUGINS", "PULUMI_ENABLE_LEGACY_PLUGIN_SEARCH"];

/// Returns the executable that the engine starts for the project in `root`, or `None` if that is uncertain.
pub(crate) fn find_as_engine(root: &Path, descriptor: &Descriptor) -> Option<PathBuf> {
    // The engine attaches to such a provider, and starts none.
    if env::var_os("PULUMI_DEBUG_PROVIDERS").is_some() {
        return None;
    }

    let discarded = Diagnostics::default();
    let source = read_source(root, Path::new("Pulumi.yaml"), &discarded).ok()?;
    let manifest = reader::read(&source, &discarded).ok()?;
    if let Some(declared) = find_in_project(root, &manifest, descriptor) {
        return Some(declared);
    }

    let is_customized = descriptor.pin.download_url.is_some()
        || manifest.get("packages").is_some()
        || OVERRIDES.iter().any(|name| env::var_os(name).is_some());
    if is_customized { None } else { find(descriptor) }
}

/// Searches `plugins.providers` of the project in `root`, which the engine prefers to [`find`].
pub(crate) fn find_in_project(root: &Path, manifest: &Node, descriptor: &Descriptor) -> Option<PathBuf> {
    let NodeKind::List(providers) = &manifest.get("plugins")?.get("providers")?.kind else { return None };
    providers.iter().find_map(|provider| {
        let field = |key| provider.get(key)?.string().ok();
        let versions = field("version").zip(descriptor.pin.version.as_deref());
        let matches =
            field("name")? == descriptor.plugin && versions.is_none_or(|(declared, pinned)| declared == pinned);
        Some(root.join(field("path").filter(|_| matches)?).join(executable_name(descriptor)))
    })
}

fn executable_name(descriptor: &Descriptor) -> String {
    format!("pulumi-resource-{}{}", descriptor.plugin, env::consts::EXE_SUFFIX)
}

/// Searches on PATH, then in the plugin cache.
pub(crate) fn find(descriptor: &Descriptor) -> Option<PathBuf> {
    if descriptor.plugin.contains(['/', '\\']) {
        return None;
    }
    let file = executable_name(descriptor);
    let home = env::var_os("PULUMI_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".pulumi")));
    let cached = home.and_then(|home| cached_plugin(&home.join("plugins"), descriptor));
    let cached = cached.filter(|directory| !directory.with_added_extension("partial").exists());
    let path = env::var_os("PATH").unwrap_or_default();
    let directories = env::split_paths(&path).filter(|directory| directory.is_absolute()).chain(cached);
    directories.map(|directory| directory.join(&file)).find(|path| path.is_file())
}

/// Returns the directory of the pinned version, or of the newest one.
fn cached_plugin(cache: &Path, descriptor: &Descriptor) -> Option<PathBuf> {
    let prefix = format!("resource-{}-v", descriptor.plugin);
    if let Some(version) = &descriptor.pin.version {
        return Some(cache.join(format!("{prefix}{version}")));
    }
    let version = |path: &Path| Version::parse(path.file_name()?.to_str()?.strip_prefix(&prefix)?).ok();
    let directories = list_directory(cache).ok()?.into_iter().filter(|path| path.is_dir());
    directories.filter_map(|path| Some((version(&path)?, path))).max().map(|(_, path)| path)
}
