//! Finds package schemas without an engine: in files, or from installed provider plugins.

use std::collections::HashMap;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use package_schema::{Compactor, Package};

use crate::diagnostic::{Result, error};
use crate::packages::SchemaSource;
use crate::packages::descriptor::Descriptor;
use crate::project::plugins;
use crate::rpc::schemas;
use crate::syntax::Node;

pub(super) struct LocalSchemas<'a> {
    root: &'a Path,
    manifest: Option<&'a Node>,
    /// The `--schema` files by package name.
    files: HashMap<String, Bytes>,
}

impl<'a> LocalSchemas<'a> {
    pub fn new(root: &'a Path, manifest: Option<&'a Node>, paths: &[PathBuf]) -> Result<Self> {
        let read = |path: &PathBuf| {
            read_schema(path).map_err(|cause| error(None, format!("failed to read {}: {cause}", path.display())))
        };
        Ok(Self { root, manifest, files: paths.iter().map(read).collect::<Result<_>>()? })
    }

    pub fn load(&self, descriptor: &Descriptor, compactor: Compactor) -> Result<Bytes, String> {
        if let Some(schema) = self.files.get(descriptor.name()) {
            return Ok(schema.clone());
        }
        let declared = self.manifest.and_then(|manifest| plugins::find_in_project(self.root, manifest, descriptor));
        let executable = declared
            .or_else(|| plugins::find(descriptor))
            .ok_or("its plugin is not installed, and no `--schema` file has it")?;
        schemas::from_plugin(executable, descriptor.parameter().cloned(), compactor)
    }
}

impl SchemaSource for LocalSchemas<'_> {
    fn schema(&self, descriptor: &Descriptor) -> Result<Bytes, String> {
        self.load(descriptor, Compactor::default())
    }
}

fn read_schema(path: &Path) -> Result<(String, Bytes), Box<dyn Error>> {
    let json = Bytes::from(encoding_rs::UTF_8.decode(&fs::read(path)?).0.into_owned());
    Ok((Package::parse(json.clone())?.header.name, json))
}
