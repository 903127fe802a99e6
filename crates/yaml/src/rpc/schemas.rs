//! Fetches package schemas from the engine's loader, or directly from a provider plugin.
//!
//! Descriptions are dropped as a schema streams in.
//!
//! The `aws-native` schema has no `version`, because one binary can serve SDKs of other versions, and the engine's PCL
//! binder rejects a mismatch. The loader would bind and serialize the whole schema just to add one, so the host
//! requests it from the plugin itself. Like the engine, it looks in `plugins.providers`, then on `PATH`, then in the
//! plugin cache. It still uses the loader in components, and if `packages` or a variable could select another plugin;
//! see `project::plugins`.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use bytes::Bytes;
use package_schema::Compactor;
use protocol::channel::{TOKEN_VARIABLE, child_token};
use protocol::loader;
use protocol::pulumirpc::parameterize_request::{Parameters, ParametersValue};
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use protocol::pulumirpc::{GetSchemaRequest, ParameterizeRequest, resource_provider_server};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::Command;
use tonic::Status;

use super::connection::{channel, plugin_channel};
use super::schema_stream::get_schema;
use super::worker;
use crate::packages::SchemaSource;
use crate::packages::descriptor::{Descriptor, Parameter};
use crate::project::plugins;

const PLUGIN_TIMEOUT: Duration = Duration::from_secs(120);

/// Plugins with a large schema that has no `version`. To add that field, the engine's loader binds and serializes the
/// whole schema on every run, which takes longer than the rest of a preview.
const UNVERSIONED_PLUGINS: [&str; 1] = ["aws-native"];

/// The source of schemas during a deployment or conversion.
pub(super) struct Loader<'a> {
    /// The address of the engine's loader.
    pub address: &'a str,
    /// The root of the project that is being deployed or converted. A component does not know it.
    pub project: Option<&'a Path>,
}

impl Loader<'_> {
    /// Skips the engine's loader where it is slow and the plugin that it would start is known.
    ///
    /// The loader also caches a schema by version alone, so it can return that of another executable.
    fn direct(&self, descriptor: &Descriptor) -> Option<Bytes> {
        if !UNVERSIONED_PLUGINS.contains(&descriptor.plugin.as_str()) {
            return None;
        }
        let executable = plugins::find_as_engine(self.project?, descriptor)?;
        from_plugin(executable, descriptor.parameter().cloned(), Compactor::default()).ok()
    }
}

impl SchemaSource for Loader<'_> {
    fn schema(&self, descriptor: &Descriptor) -> Result<Bytes, String> {
        if let Some(schema) = self.direct(descriptor) {
            return Ok(schema);
        }

        let parameter = descriptor.parameter().cloned();
        let request = loader::GetSchemaRequest {
            package: descriptor.plugin.clone(),
            version: descriptor.pin.version.clone().unwrap_or_default(),
            download_url: descriptor.pin.download_url.clone().unwrap_or_default(),
            parameterization: parameter.map(|Parameter { name, version, value }| loader::Parameterization {
                name,
                version,
                value,
            }),
        };

        let channel = channel(self.address);
        let schema = worker::wait(async {
            get_schema(channel?, loader::loader_server::SERVICE_NAME, request, Compactor::default()).await
        });
        schema.map_err(|status| status.message().to_owned())
    }

    fn may_download(&self, descriptor: &Descriptor) -> bool {
        plugins::find(descriptor).or_else(|| plugins::find_as_engine(self.project?, descriptor)).is_none()
    }
}

/// Starts a provider plugin without an engine and returns its schema. The provider is never configured.
pub(crate) fn from_plugin(
    executable: PathBuf,
    parameter: Option<Parameter>,
    compactor: Compactor,
) -> Result<Bytes, String> {
    let name = executable.display().to_string();
    let schema = worker::wait(async {
        let schema = tokio::time::timeout(PLUGIN_TIMEOUT, query_plugin(executable, parameter, compactor)).await;
        schema.map_err(|_| Status::deadline_exceeded("timed out"))?
    });
    schema.map_err(|status| format!("{name}: {}", status.message()))
}

async fn query_plugin(
    executable: PathBuf,
    parameter: Option<Parameter>,
    compactor: Compactor,
) -> Result<Bytes, Status> {
    let mut plugin = Command::new(executable)
        .env(TOKEN_VARIABLE, child_token())
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .kill_on_drop(true)
        .spawn()?;

    let mut line = String::new();
    if let Some(stdout) = &mut plugin.stdout {
        BufReader::new(stdout).read_line(&mut line).await?;
    }
    let port: u16 = line.trim().parse().map_err(|_| Status::unavailable("the plugin did not print a port"))?;
    let channel = plugin_channel(port)?;

    let mut request = GetSchemaRequest::default();
    if let Some(Parameter { name, version, value }) = parameter {
        (request.subpackage_name, request.subpackage_version) = (name.clone(), version.clone());
        let parameters = Some(Parameters::Value(ParametersValue { name, version, value }));
        ResourceProviderClient::new(channel.clone()).parameterize(ParameterizeRequest { parameters }).await?;
    }

    get_schema(channel, resource_provider_server::SERVICE_NAME, request, compactor).await
}
