//! A host process with a project directory, and a fake engine whose servers require a token.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;

use protocol::channel::TOKEN_VARIABLE;
use protocol::loader::loader_server::LoaderServer;
use protocol::plugin::{self, Access, GrpcService};
use protocol::pulumirpc as wire;
use protocol::pulumirpc::engine_server::EngineServer;
use protocol::pulumirpc::language_runtime_client::LanguageRuntimeClient;
use protocol::pulumirpc::resource_monitor_server::ResourceMonitorServer;
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio_util::sync::CancellationToken;
use tonic::transport::Channel;

use crate::fake_engine::FakeEngine;

pub const BINARY: &str = env!("CARGO_BIN_EXE_pulumi-language-yaml");
pub const TOKEN: &str = "the-token-of-this-engine";

pub struct Host {
    pub engine: Arc<FakeEngine>,
    pub directory: PathBuf,
    /// Runs the project as stack `dev` of project `shop`.
    pub request: wire::RunRequest,
    pub channel: Channel,
    #[cfg_attr(not(target_os = "linux"), allow(dead_code, reason = "dropping it stops the host"))]
    process: Child,
    _parent_directory: TempDir,
}

impl Host {
    pub async fn with_program(program: impl AsRef<[u8]>) -> Self {
        let host = Self::start(false, &[]).await;
        host.write("Pulumi.yaml", program);
        host
    }

    /// Starts the host with the environment variables in `switches` set to `true`.
    pub async fn start(preview: bool, switches: &[&str]) -> Self {
        let engine = FakeEngine::new(preview);
        let parent = TempDir::new().unwrap();
        let mut process = Command::new(BINARY)
            .current_dir(parent.path())
            .args(["-root=/ignored", "--compiler", "ignored", &serve(EngineServer::from_arc(engine.clone())).await])
            .envs(switches.iter().map(|name| (name, "true")))
            .env(TOKEN_VARIABLE, TOKEN)
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .unwrap();
        let port = BufReader::new(process.stdout.as_mut().unwrap()).lines().next_line().await.unwrap().unwrap();
        let channel = Channel::from_shared(format!("http://127.0.0.1:{port}")).unwrap().connect().await.unwrap();
        let directory = parent.path().join("shop");
        let path = directory.display().to_string();
        let request = wire::RunRequest {
            organization: "acme".into(),
            project: "shop".into(),
            stack: "dev".into(),
            dry_run: preview,
            monitor_address: serve(ResourceMonitorServer::from_arc(engine.clone())).await,
            loader_target: serve(LoaderServer::from_arc(engine.clone())).await,
            info: Some(wire::ProgramInfo { root_directory: path.clone(), program_directory: path, options: None }),
            ..Default::default()
        };
        Self { engine, directory, request, channel, process, _parent_directory: parent }
    }

    pub fn client(&self) -> LanguageRuntimeClient<Channel> {
        LanguageRuntimeClient::new(self.channel.clone())
    }

    #[cfg(target_os = "linux")]
    pub fn peak_mebibytes(&self) -> usize {
        let status = fs::read_to_string(format!("/proc/{}/status", self.process.id().unwrap())).unwrap();
        let kibibytes = status.split_once("VmHWM:").unwrap().1.split_whitespace().next().unwrap();
        kibibytes.parse::<usize>().unwrap() >> 10
    }

    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        write(&self.directory.join(name), content);
    }

    /// Runs the program and returns the transcript, which ends with `succeeded` or `failed`.
    pub async fn run(&self) -> String {
        let response = self.client().run(self.request.clone()).await.unwrap().into_inner();
        self.engine.take_transcript() + if response.bail { "failed\n" } else { "succeeded\n" }
    }
}

pub fn write(path: &Path, content: impl AsRef<[u8]>) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, content).unwrap();
}

pub async fn serve(service: impl GrpcService) -> String {
    let listener = plugin::listen::bind(None).await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let access = Access::new(Some(TOKEN), TOKEN_VARIABLE).unwrap();
    tokio::spawn(plugin::serve_restricted(listener.into(), access, service, CancellationToken::new()));
    address
}

#[track_caller]
pub fn assert_contains(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "expected {part:?} in:\n{text}");
    }
}
