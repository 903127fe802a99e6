//! Calls a provider process as the engine does during one deployment.

use std::convert::Infallible;
use std::path::Path;
use std::sync::mpsc::{Receiver, Sender, channel};

use bytes::Bytes;
use protocol::plugin;
use protocol::pulumirpc as rpc;
use serde_json::Value as Json;
use tempfile::TempDir;
use tests::harness::binaries::built;
use tests::harness::cloud::Cloud;
use tests::harness::provider::{Client, Process, structure};
use tokio_util::sync::CancellationToken;
use tonic::body::Body;
use tonic::codegen::http;
use tonic::server::Grpc;
use tonic::{Request, Response, Status};
use tonic_prost::ProstCodec;
use tower::service_fn;

use super::state::Entry;

pub(super) struct Run {
    /// The address of the engine, which only receives messages.
    pub(super) engine: String,
    process: Process,
    /// The journal's folder, and the process's temporary one.
    folder: TempDir,
    warnings: Receiver<String>,
}

impl Run {
    /// Configures the provider with its stored inputs, as a refresh or a destroy does.
    pub(super) async fn start(cloud: &Cloud, provider: &Entry) -> Self {
        let run = Self::unconfigured(cloud).await;
        run.configure(provider, provider.inputs.clone()).await;
        run
    }

    /// Configures the provider with a program's settings. It skips DiffConfig, which would reveal the old region.
    pub(super) async fn start_with(cloud: &Cloud, provider: &Entry, settings: &Json) -> Self {
        let run = Self::unconfigured(cloud).await;
        run.configure(provider, structure(settings)).await;
        run
    }

    /// Like [`Self::start`], with the credentials of another account.
    pub(super) async fn start_in_account(cloud: &Cloud, provider: &Entry, account: &str) -> Self {
        let mut settings = provider.program();
        settings["accessKey"] = account.into();
        settings["secretKey"] = "test".into();
        Self::start_with(cloud, provider, &settings).await
    }

    /// Like [`Self::start`], with the consent that a refusal has printed.
    pub(super) async fn start_with_consent(cloud: &Cloud, provider: &Entry, refusal: &Status) -> Self {
        let (_, command) = refusal.message().split_once("'aws-native:allowDataLossOnce.").unwrap();
        let words = Vec::from_iter(command.split('\''));
        let mut settings = provider.program();
        settings["allowDataLossOnce"] = serde_json::json!({words[0]: words[2]});
        Self::start_with(cloud, provider, &settings).await
    }

    pub(super) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// The warnings since the last call.
    pub(super) fn warnings(&self) -> String {
        Vec::from_iter(self.warnings.try_iter()).join("\n")
    }

    /// Runs Check and Diff.
    pub(super) async fn diff(&self, old: &Entry, program: &Json) -> Result<rpc::DiffResponse, Status> {
        let request = rpc::DiffRequest {
            urn: old.urn.clone(),
            id: old.id.clone(),
            olds: Some(old.outputs.clone()),
            old_inputs: Some(old.inputs.clone()),
            news: self.check(&old.urn, Some(old.inputs.clone()), program).await,
            ..Default::default()
        };
        Ok(self.client().diff(request).await?.into_inner())
    }

    pub(super) async fn changed_paths(&self, old: &Entry, program: &Json) -> Vec<String> {
        let mut paths = Vec::from_iter(self.diff(old, program).await.unwrap().detailed_diff.into_keys());
        paths.sort();
        paths
    }

    /// Runs Check and Create, and returns the ID.
    pub(super) async fn create(&self, urn: &str, program: &Json) -> Result<String, Status> {
        let properties = self.check(urn, None, program).await;
        let request = rpc::CreateRequest { urn: urn.to_owned(), properties, ..Default::default() };
        Ok(self.client().create(request).await?.into_inner().id)
    }

    /// Runs Check and Update.
    pub(super) async fn update(&self, old: &Entry, program: &Json) {
        self.try_update(old, program, &[]).await.unwrap();
    }

    /// The same, with the paths of `ignoreChanges`.
    pub(super) async fn try_update(&self, old: &Entry, program: &Json, ignored: &[&str]) -> Result<(), Status> {
        let request = rpc::UpdateRequest {
            urn: old.urn.clone(),
            id: old.id.clone(),
            olds: Some(old.outputs.clone()),
            old_inputs: Some(old.inputs.clone()),
            news: self.check(&old.urn, Some(old.inputs.clone()), program).await,
            ignore_changes: ignored.iter().map(|path| (*path).to_owned()).collect(),
            ..Default::default()
        };
        self.client().update(request).await.map(drop)
    }

    pub(super) async fn refresh(&self, old: &Entry) -> Entry {
        let request = rpc::ReadRequest {
            urn: old.urn.clone(),
            id: old.id.clone(),
            properties: Some(old.outputs.clone()),
            inputs: Some(old.inputs.clone()),
            ..Default::default()
        };
        let response = self.client().read(request).await.unwrap().into_inner();
        let mut refreshed = old.clone();
        refreshed.inputs = response.inputs.unwrap();
        refreshed.outputs = response.properties.unwrap();
        refreshed
    }

    pub(super) async fn delete(&self, old: &Entry) -> Result<(), Status> {
        let request = rpc::DeleteRequest {
            urn: old.urn.clone(),
            id: old.id.clone(),
            properties: Some(old.outputs.clone()),
            old_inputs: Some(old.inputs.clone()),
            ..Default::default()
        };
        self.client().delete(request).await.map(drop)
    }

    async fn unconfigured(cloud: &Cloud) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let environment = [
            ("AWS_ENDPOINT_URL", cloud.url()),
            ("AWS_REGION", "eu-west-1"),
            ("PULUMI_AWS_NATIVE_JOURNAL", folder.path().to_str().unwrap()),
            ("TMPDIR", folder.path().to_str().unwrap()),
        ];
        let process = Process::start(&built("pulumi-resource-aws-native").unwrap(), &[], &environment).await.unwrap();

        let listener = plugin::listen::bind(None).await.unwrap();
        let engine = listener.local_addr().unwrap().to_string();
        let (sender, warnings) = channel();
        let service = service_fn(move |call| receive_message(call, sender.clone()));
        tokio::spawn(plugin::serve(listener, service, CancellationToken::new()));
        let handshake = rpc::ProviderHandshakeRequest { engine_address: engine.clone(), ..Default::default() };
        process.client.clone().handshake(handshake).await.unwrap();
        Self { engine, process, folder, warnings }
    }

    async fn configure(&self, provider: &Entry, settings: Bytes) {
        let request = rpc::ConfigureRequest {
            urn: Some(provider.urn.clone()),
            id: Some(provider.id.clone()),
            args: Some(settings),
            accept_secrets: true,
            accept_resources: true,
            sends_old_inputs: true,
            sends_old_inputs_to_delete: true,
            ..Default::default()
        };
        self.client().configure(request).await.unwrap();
    }

    async fn check(&self, urn: &str, olds: Option<Bytes>, program: &Json) -> Option<Bytes> {
        let request =
            rpc::CheckRequest { urn: urn.to_owned(), olds, news: Some(structure(program)), ..Default::default() };
        let response = self.client().check(request).await.unwrap().into_inner();
        assert_eq!(response.failures, []);
        response.inputs
    }

    fn client(&self) -> Client {
        self.process.client.clone()
    }
}

async fn receive_message(
    call: http::Request<Body>,
    warnings: Sender<String>,
) -> Result<http::Response<Body>, Infallible> {
    let log = service_fn(move |request: Request<rpc::LogRequest>| {
        if request.get_ref().severity == i32::from(rpc::LogSeverity::Warning) {
            // The test may have ended.
            let _ = warnings.send(request.into_inner().message);
        }
        async { Ok::<_, Status>(Response::new(())) }
    });
    Ok(Grpc::new(ProstCodec::<(), rpc::LogRequest>::default()).unary(log, call).await)
}
