//! Loads package schemas from provider plugins. `pulumi package get-schema` would bind the whole schema first.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use package_schema::Package;
use protocol::MAX_MESSAGE_BYTES;
use protocol::pulumirpc::GetSchemaRequest;
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use tokio::process::Command;
use tokio::sync::Mutex;

use crate::compile::Packages;
use crate::engine::process::ChildServer;
use crate::environment;
use crate::error::{Error, Result};

/// Schemas by the path of their plugin, valid until its modification time changes.
#[derive(Default)]
pub(super) struct SchemaCache(Mutex<HashMap<PathBuf, (SystemTime, Arc<Package>)>>);

impl SchemaCache {
    /// Returns the schemas of the installed packages among `names`.
    pub(super) async fn load(&self, names: BTreeSet<&str>) -> Result<Packages> {
        let mut cache = self.0.lock().await;
        let mut packages = Packages::new();
        for name in names {
            let Some(path) = environment::plugin("resource", name) else { continue };
            let modified = path.metadata().and_then(|file| file.modified()).map_err(Error::io(&path))?;
            let package = match cache.get(&path) {
                Some((time, package)) if *time == modified => package.clone(),
                _ => Arc::new(fetch(&path).await.map_err(|error| {
                    Error::Process(format!("cannot load the schema of {}: {error}; replace that file", path.display()))
                })?),
            };
            cache.insert(path, (modified, package.clone()));
            packages.insert(name.to_owned(), package);
        }
        Ok(packages)
    }
}

async fn fetch(path: &Path) -> Result<Package, tower::BoxError> {
    let plugin = ChildServer::start(&mut Command::new(path)).await?;
    let client = ResourceProviderClient::new(plugin.channel()?);
    let response = client.max_decoding_message_size(MAX_MESSAGE_BYTES).get_schema(GetSchemaRequest::default()).await?;
    Ok(Package::parse(response.into_inner().schema)?)
}
