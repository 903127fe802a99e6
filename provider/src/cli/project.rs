//! Reads plugin overrides from the Pulumi project that contains the working directory.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use semver::Version;
use serde::Deserialize;

use super::PROGRAM;
use crate::{published_sdk, pulumi_files};

pub(super) const PACKAGE: &str = "aws-native";
/// The parent of the folders of `install --project`. Archives skip it, so code that is zipped from `.` does not change.
pub(super) const INSTALL_FOLDER: &str = ".pulumi";

/// A project file, or the `PulumiPlugin.yaml` of a local package.
#[derive(Default, Deserialize)]
pub(super) struct Project {
    #[serde(skip)]
    pub(super) directory: PathBuf,
    #[serde(skip)]
    pub(super) file: PathBuf,
    name: Option<serde_json::Value>,
    runtime: Option<serde_json::Value>,
    plugins: Option<Plugins>,
    packages: Option<BTreeMap<String, Package>>,
}

#[derive(Deserialize)]
struct Plugins {
    providers: Option<Vec<Plugin>>,
}

/// An entry of `plugins.providers`.
#[derive(Deserialize)]
pub(super) struct Plugin {
    name: String,
    pub(super) path: PathBuf,
    version: Option<String>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Package {
    /// `SOURCE` or `SOURCE@VERSION`.
    Short(String),
    Full {
        source: String,
    },
}

/// A directory that the project names for the `aws-native` plugin.
pub(super) struct Declared {
    pub(super) directory: PathBuf,
    pub(super) version: Option<Version>,
    /// Whether the entry is in `packages` and not in `plugins.providers`.
    pub(super) is_package: bool,
}

impl Plugin {
    pub(super) fn serves_every_version(&self) -> bool {
        self.version.as_deref().is_none_or(str::is_empty)
    }
}

impl Project {
    pub(super) fn find() -> Result<Option<Self>> {
        Self::nearest(&std::env::current_dir()?, "Pulumi")
    }

    /// Reads the file with this stem in `start` or the closest directory above it.
    fn nearest(start: &Path, stem: &str) -> Result<Option<Self>> {
        let Some(path) = pulumi_files::nearest(start, stem) else { return Ok(None) };
        let project: Self = pulumi_files::read(&path)?;
        Ok(Some(Self { directory: path.with_file_name(""), file: path, ..project }))
    }

    pub(super) fn has_plugins(&self) -> bool {
        self.plugins.is_some()
    }

    pub(super) fn is_yaml(&self) -> bool {
        self.runtime.as_ref().is_some_and(|runtime| runtime == "yaml" || runtime["name"] == "yaml")
    }

    pub(super) fn name(&self) -> &str {
        self.name.as_ref().and_then(|name| name.as_str()).unwrap_or_default()
    }

    /// The first `aws-native` entry of `plugins.providers` that selects a binary, whether its directory exists or not.
    pub(super) fn entry(&self) -> Option<&Plugin> {
        self.providers().find(|plugin| plugin.name == PACKAGE && !self.is_cache_key(plugin))
    }

    fn providers(&self) -> impl Iterator<Item = &Plugin> {
        self.plugins.iter().flat_map(|plugins| plugins.providers.iter().flatten())
    }

    /// Whether an entry only gives a version to the next one, which has the same folder; see [`super::project_file`].
    fn is_cache_key(&self, entry: &Plugin) -> bool {
        let mut rest = self.providers().filter(|it| it.name == entry.name).skip_while(|it| !std::ptr::eq(*it, entry));
        !entry.serves_every_version()
            && rest.nth(1).is_some_and(|it| it.serves_every_version() && it.path == entry.path)
    }

    /// The version of the copy from `install --project` that the entry names.
    pub(super) fn declared_version(&self) -> Option<Version> {
        self.installed_version(&self.entry()?.path)
    }

    /// The version of a copy from `install --project` that no entry puts to use.
    pub(super) fn unused_copy(&self) -> Option<Version> {
        if self.entry().is_some() {
            return None;
        }
        let folders = fs::read_dir(self.directory.join(INSTALL_FOLDER)).ok()?;
        folders.flatten().filter_map(|folder| self.installed_version(&folder.path())).max()
    }

    /// The version in an entry's path, if that is a folder of `install --project`.
    fn installed_version(&self, path: &Path) -> Option<Version> {
        if self.directory.join(path).parent()? != self.directory.join(INSTALL_FOLDER) {
            return None;
        }
        published_sdk::directory_version(path)
    }

    /// The `aws-native` entries of `plugins.providers`, then that of `packages`.
    ///
    /// # Errors
    ///
    /// Any provider's entry is invalid, in which case the engine loads no plugin at all.
    pub(super) fn plugins(&self) -> Result<Vec<Declared>> {
        let (mut declared, mut seen) = (Vec::new(), BTreeSet::new());
        for plugin @ Plugin { name, path, version } in self.providers() {
            let entry = || format!("`{name}` in the project file's `plugins`");
            let version = version.as_deref().filter(|version| !version.is_empty()).map(Version::parse).transpose();
            let version = version.ok().with_context(|| format!("{} needs a full version such as 1.84.0", entry()))?;
            if let Some(version) = &version {
                ensure!(seen.insert((name, version.clone())), "{} is listed twice for {version}; remove one", entry());
            }
            let directory = self.plugin_directory(path).with_context(entry)?;
            if name == PACKAGE && !self.is_cache_key(plugin) {
                declared.push(Declared { directory, version, is_package: false });
            }
        }
        self.collect_packages(self, &mut BTreeSet::new(), &mut declared)?;
        Ok(declared)
    }

    /// Follows the local packages of `file`. The engine resolves even those of a nested package from the project's root.
    fn collect_packages(&self, file: &Self, visited: &mut BTreeSet<String>, found: &mut Vec<Declared>) -> Result<()> {
        for (name, package) in file.packages.iter().flatten() {
            let source = match package {
                Package::Short(spec) => spec.split('@').next().unwrap_or_default(),
                Package::Full { source } => source,
            };
            if !is_local(source) || !visited.insert(name.clone()) {
                continue;
            }
            let directory =
                self.plugin_directory(Path::new(source)).with_context(|| format!("`{name}` in `packages`"))?;
            if let Some(nested) = Self::nearest(&directory, "PulumiPlugin")? {
                self.collect_packages(&nested, visited, found)?;
            }
            if name == PACKAGE {
                found.push(Declared { directory, version: None, is_package: true });
            }
        }
        Ok(())
    }

    fn plugin_directory(&self, path: &Path) -> Result<PathBuf> {
        let directory: PathBuf = self.directory.join(path).components().collect();
        let step = match self.installed_version(path) {
            Some(_) => format!("run `{PROGRAM} install --project`"),
            None => "name the one that has the plugin".to_owned(),
        };
        ensure!(directory.is_dir(), "{} is not a directory; {step}", directory.display());
        Ok(directory)
    }
}

/// Whether a package's source is a path, which is anything but a URL or a `[[SOURCE/]PUBLISHER/]NAME` in a registry.
fn is_local(source: &str) -> bool {
    if ["./", "..", "/"].iter().any(|start| source.starts_with(start)) {
        return true;
    }
    let source = source.split('@').next().unwrap_or_default();
    let has_host = source.rsplit_once('/').is_some_and(|(start, _)| {
        let is_domain = |end: &str| !end.is_empty() && end.bytes().all(|byte| byte.is_ascii_lowercase());
        !start.starts_with('.')
            && start.split('/').any(|part| part.rsplit_once('.').is_some_and(|(_, end)| is_domain(end)))
    });
    let is_name = |part: &str| {
        part.len() > 1
            && !part.starts_with(['.', '_'])
            && !part.ends_with(['.', '_', '-'])
            && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
    };
    let is_registry_name = source.split('/').count() <= 3 && source.split('/').all(is_name);
    !(source.contains("://") || has_host || is_registry_name)
}

#[cfg(test)]
mod tests {
    use super::is_local;

    #[test]
    fn only_paths_are_local_sources() {
        for source in ["./x", "../x", "/x", ".", ".plugins/aws", "C:\\plugins", "plugins/", "a/b", "one/two/three/four"]
        {
            assert!(is_local(source), "{source}");
        }
        for source in ["aws-native", "aws-native@1.84.0", "plugins/aws", "https://example.com/x", "example.com/a/b/c"] {
            assert!(!is_local(source), "{source}");
        }
    }
}
