//! Runs a provider process without a real engine and connects to it over gRPC.

use std::io::{BufRead as _, BufReader, Read as _, Seek as _};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result};
use protocol::codec::{DecodeOptions, EncodeOptions, decode, encode};
use protocol::pulumirpc as rpc;
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use serde_json::Value as Json;
use tonic::transport::Channel;
use value::Value;

/// The client of a provider.
pub type Client = ResourceProviderClient<Channel>;

/// The default environment: a region and fake keys, isolated from the machine's AWS configuration.
const ENVIRONMENT: [(&str, &str); 7] = [
    ("AWS_EC2_METADATA_DISABLED", "true"),
    ("AWS_ACCESS_KEY_ID", "test"),
    ("AWS_SECRET_ACCESS_KEY", "test"),
    ("AWS_REGION", "us-east-1"),
    ("AWS_CONFIG_FILE", "/dev/null"),
    ("AWS_SHARED_CREDENTIALS_FILE", "/dev/null"),
    ("RUST_BACKTRACE", "0"),
];

/// Variables that would change what credentials or endpoints are found.
const UNSET: [&str; 4] = ["AWS_PROFILE", "AWS_SESSION_TOKEN", "AWS_ENDPOINT_URL", "AWS_DEFAULT_REGION"];

/// A started provider; dropping it ends the process.
pub struct Process {
    child: Child,
    log: std::fs::File,
    /// The client, with the message limits of the plugin contract.
    pub client: Client,
}

impl Process {
    /// Starts `binary` with an unreachable engine address and waits for its first response. `environment` overrides the
    /// defaults; an empty value unsets a variable.
    pub async fn start(binary: &Path, flags: &[&str], environment: &[(&str, &str)]) -> Result<Self> {
        let engine = crate::harness::endpoint::closed_url()?;
        Self::spawn(isolated(binary, flags, environment), engine.trim_start_matches("http://")).await
    }

    /// Like [`Self::start`], for long runs: a provider exits after five minutes if its engine is unreachable, so this
    /// serves one that implements no method.
    pub(crate) async fn start_with_stub_engine(binary: &Path, environment: &[(&str, &str)]) -> Result<Self> {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
        let engine = listener.local_addr()?.to_string();
        let service = tower::service_fn(|_| async { Ok(tonic::Status::unimplemented("stub engine").into_http()) });
        tokio::spawn(protocol::plugin::serve(listener, service, tokio_util::sync::CancellationToken::new()));
        Self::spawn(isolated(binary, &[], environment), &engine).await
    }

    /// Starts a provider for the engine at an address, with the environment of `command`, which may have real
    /// credentials.
    pub(crate) async fn spawn(mut command: Command, engine: &str) -> Result<Self> {
        let log = tempfile::tempfile().context("creating the log file")?;
        let mut child = command
            .arg(engine)
            .stdout(Stdio::piped())
            .stderr(log.try_clone()?)
            .spawn()
            .with_context(|| format!("starting {}", command.get_program().display()))?;
        let mut line = String::new();
        BufReader::new(child.stdout.take().context("no standard output")?).read_line(&mut line)?;
        let mut client = ResourceProviderClient::connect(format!("http://127.0.0.1:{}", line.trim()))
            .await?
            .max_decoding_message_size(protocol::MAX_MESSAGE_BYTES)
            .max_encoding_message_size(protocol::MAX_MESSAGE_BYTES);
        client.get_plugin_info(()).await?;
        Ok(Self { child, log, client })
    }

    /// The process id.
    #[must_use]
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Calls Configure with typed arguments, as a current engine does.
    pub async fn configure(&mut self, settings: &Json) -> Result<(), tonic::Status> {
        let request = rpc::ConfigureRequest {
            accept_secrets: true,
            accept_resources: true,
            sends_old_inputs: true,
            sends_old_inputs_to_delete: true,
            args: Some(structure(settings)),
            ..Default::default()
        };
        self.client.configure(request).await.map(|_| ())
    }

    /// Everything written to standard error until now.
    pub fn log(&mut self) -> Result<String> {
        let mut text = String::new();
        self.log.rewind()?;
        self.log.read_to_string(&mut text)?;
        Ok(text)
    }

    /// Waits for the process to exit and returns whether it succeeded.
    pub fn wait(&mut self) -> Result<bool> {
        Ok(self.child.wait()?.success())
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// A command with the default environment and its overrides.
fn isolated(binary: &Path, flags: &[&str], environment: &[(&str, &str)]) -> Command {
    let mut command = Command::new(binary);
    command.args(flags).envs(ENVIRONMENT);
    for name in UNSET {
        command.env_remove(name);
    }
    for (name, value) in environment {
        match *value {
            "" => command.env_remove(name),
            value => command.env(name, value),
        };
    }
    command
}

/// Encodes a JSON object as a `google.protobuf.Struct`. Secrets must be written as envelopes. Non-objects encode as
/// empty.
#[must_use]
pub fn structure(json: &Json) -> bytes::Bytes {
    match value::json::from_json(json) {
        Value::Object(fields) => encode(&fields, EncodeOptions::KEEP),
        _ => bytes::Bytes::new(),
    }
}

/// Decodes a `google.protobuf.Struct`, preserving secrets.
pub fn properties(wire: Option<&bytes::Bytes>) -> Result<value::Map> {
    Ok(decode(wire.context("no properties")?, DecodeOptions::KEEP)?)
}
