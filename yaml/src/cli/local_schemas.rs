//! Finds package schemas without an engine: in files, or from installed provider plugins.

use std::collections::HashMap;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use package_schema::Package;

use crate::diagnostic::{Result, error};
use crate::packages::SchemaSource;
use crate::packages::descriptor::Descriptor;
use crate::project::plugins;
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
        let executable =
            plugins::find(descriptor).ok_or("its plugin is not installed, and no `--schema` file has it")?;
        schemas::from_plugin(executable, descriptor.parameter().cloned())
    }
}

fn read_schema(path: &Path) -> Result<(String, Bytes), Box<dyn Error>> {
    let json = Bytes::from(fs::read(path)?);
    Ok((Package::parse(json.clone())?.header.name, json))
}
