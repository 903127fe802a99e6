//! Finds package schemas without an engine: in files, or from installed provider plugins.

use std::collections::HashMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

use bytes::Bytes;
use package_schema::Package;
use semver::Version;

use crate::diagnostic::{Result, error};
use crate::packages::SchemaSource;
use crate::packages::descriptor::Descriptor;
use crate::project::files::list_directory;
use crate::rpc::schemas;

pub(super) struct LocalSchemas {
    /// The `--schema` files by package name.
    files: HashMap<String, Bytes>,
}

impl LocalSchemas {
    pub fn new(paths: &[PathBuf]) -> Result<Self> {
        let read = |path: &PathBuf| {
            read_schema(path).map_err(|cause| error(None, format!("failed to read {}: {cause}", path.display())))
        };
        Ok(Self { files: paths.iter().map(read).collect::<Result<_>>()? })
    }
}

impl SchemaSource for LocalSchemas {
    fn schema(&self, descriptor: &Descriptor) -> Result<Bytes, String> {
        if let Some(schema) = self.files.get(descriptor.name()) {
            return Ok(schema.clone());
        }
        let executable = find_plugin(descriptor).ok_or("its plugin is not installed, and no `--schema` file has it")?;
        schemas::from_plugin(executable, descriptor.parameter().cloned())
    }
}

fn read_schema(path: &Path) -> Result<(String, Bytes), Box<dyn Error>> {
    let json = Bytes::from(fs::read(path)?);
    Ok((Package::parse(json.clone())?.header.name, json))
}

/// Searches like the engine: on PATH, then in the plugin cache.
#[allow(clippy::disallowed_methods, reason = "the command line reads the environment")]
fn find_plugin(descriptor: &Descriptor) -> Option<PathBuf> {
    if descriptor.plugin.contains(['/', '\\']) {
        return None;
    }
    let file = format!("pulumi-resource-{}{}", descriptor.plugin, env::consts::EXE_SUFFIX);
    let home = env::var_os("PULUMI_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".pulumi")));
    let cached = home.and_then(|home| cached_plugin(&home.join("plugins"), descriptor));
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
