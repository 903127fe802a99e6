//! Fetches package schemas from the engine's loader, or directly from a provider plugin.

use std::path::PathBuf;
use std::process::Stdio;
use std::time::Duration;

use bytes::Bytes;
use protocol::loader::loader_client::LoaderClient;
use protocol::pulumirpc::parameterize_request::{Parameters, ParametersValue};
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use protocol::pulumirpc::{GetSchemaRequest, ParameterizeRequest};
use protocol::{MAX_MESSAGE_BYTES, loader};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::Command;
use tonic::Status;

use super::connection::channel;
use super::worker;
use crate::packages::SchemaSource;
use crate::packages::descriptor::{Descriptor, Parameter};

const PLUGIN_TIMEOUT: Duration = Duration::from_secs(120);

/// The address of the engine's loader.
pub(super) struct Loader(pub String);

impl SchemaSource for Loader {
    fn schema(&self, descriptor: &Descriptor) -> Result<Bytes, String> {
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
        let channel = channel(&self.0);
        let response = worker::wait(async {
            LoaderClient::new(channel?).max_decoding_message_size(MAX_MESSAGE_BYTES).get_schema(request).await
        });
        response.map(|response| response.into_inner().schema).map_err(|status| status.message().to_owned())
    }
}

/// Starts a provider plugin without an engine and returns its schema. The provider is never configured.
pub(crate) fn from_plugin(executable: PathBuf, parameter: Option<Parameter>) -> Result<Bytes, String> {
    let name = executable.display().to_string();
    let schema = worker::wait(async {
        let schema = tokio::time::timeout(PLUGIN_TIMEOUT, query_plugin(executable, parameter)).await;
        schema.map_err(|_| Status::deadline_exceeded("timed out"))?
    });
    schema.map_err(|status| format!("{name}: {}", status.message()))
}

async fn query_plugin(executable: PathBuf, parameter: Option<Parameter>) -> Result<Bytes, Status> {
    let mut plugin = Command::new(executable).stdin(Stdio::null()).stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
    let mut line = String::new();
    if let Some(stdout) = &mut plugin.stdout {
        BufReader::new(stdout).read_line(&mut line).await?;
    }
    let port: u16 = line.trim().parse().map_err(|_| Status::unavailable("the plugin did not print a port"))?;
    let mut client = ResourceProviderClient::new(channel(&format!("127.0.0.1:{port}"))?);
    let mut request = GetSchemaRequest::default();
    if let Some(Parameter { name, version, value }) = parameter {
        (request.subpackage_name, request.subpackage_version) = (name.clone(), version.clone());
        let parameters = Some(Parameters::Value(ParametersValue { name, version, value }));
        client.parameterize(ParameterizeRequest { parameters }).await?;
    }
    Ok(client.max_decoding_message_size(MAX_MESSAGE_BYTES).get_schema(request).await?.into_inner().schema)
}
