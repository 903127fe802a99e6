//! Engine logging and health checks.

use std::convert::Infallible;
use std::process::Command;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use protocol::channel::TOKEN_VARIABLE;
use protocol::engine::EngineClient;
use protocol::plugin::{Access, listen, serve, serve_restricted, shutdown::engine_lost};
use protocol::pulumirpc::engine_server::{Engine, EngineServer};
use protocol::pulumirpc::*;
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;
use tonic::body::Body;
use tonic::codegen::{Service, http};
use tonic::{Request, Response, Status};

struct RecordingEngine {
    messages: mpsc::UnboundedSender<LogRequest>,
}

#[tonic::async_trait]
impl Engine for RecordingEngine {
    async fn log(&self, request: Request<LogRequest>) -> Result<Response<()>, Status> {
        self.messages.send(request.into_inner()).map_err(|_| Status::internal("receiver dropped"))?;
        Ok(Response::new(()))
    }

    async fn get_root_resource(
        &self,
        _: Request<GetRootResourceRequest>,
    ) -> Result<Response<GetRootResourceResponse>, Status> {
        Err(Status::unimplemented("GetRootResource"))
    }

    async fn set_root_resource(
        &self,
        _: Request<SetRootResourceRequest>,
    ) -> Result<Response<SetRootResourceResponse>, Status> {
        Err(Status::unimplemented("SetRootResource"))
    }

    async fn start_debugging(&self, _: Request<StartDebuggingRequest>) -> Result<Response<()>, Status> {
        Err(Status::unimplemented("StartDebugging"))
    }

    async fn require_pulumi_version(
        &self,
        _: Request<RequirePulumiVersionRequest>,
    ) -> Result<Response<RequirePulumiVersionResponse>, Status> {
        Err(Status::unimplemented("RequirePulumiVersion"))
    }
}

async fn start() -> (String, mpsc::UnboundedReceiver<LogRequest>, CancellationToken) {
    let (sender, messages) = mpsc::unbounded_channel();
    let stop = CancellationToken::new();
    let listener = listen::bind(None).await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let server = EngineServer::from_arc(Arc::new(RecordingEngine { messages: sender }));
    tokio::spawn(serve(listener, server, stop.clone()));
    (address, messages, stop)
}

/// An address with no listener.
async fn dead_address() -> String {
    listen::bind(None).await.unwrap().local_addr().unwrap().to_string()
}

#[tokio::test]
async fn messages_arrive_in_order() {
    let (address, mut messages, _stop) = start().await;
    let client = EngineClient::attached(&address);
    client.warning("urn", "first é").await;
    client.status("urn", "second").await;
    let expect = |severity: LogSeverity, message: &str, ephemeral| LogRequest {
        severity: severity.into(),
        message: message.into(),
        urn: "urn".into(),
        stream_id: 0,
        ephemeral,
    };
    assert_eq!(messages.recv().await.unwrap(), expect(LogSeverity::Warning, "first é", false));
    assert_eq!(messages.recv().await.unwrap(), expect(LogSeverity::Info, "second", true));
}

#[tokio::test]
async fn logging_ignores_an_unreachable_engine() {
    EngineClient::detached().info("", "dropped").await;
    for address in [dead_address().await, "no address at all".into(), String::new(), "\u{0}".into()] {
        EngineClient::attached(&address).info("", "dropped").await;
    }
}

#[tokio::test]
async fn attach_affects_all_clones() {
    let client = EngineClient::attached(&dead_address().await);
    let clone = client.clone();
    clone.info("", "dropped").await;
    let (address, mut messages, _stop) = start().await;
    client.attach(&address);
    clone.info("", "arrives").await;
    assert_eq!(messages.recv().await.unwrap().message, "arrives");
    assert_eq!(clone.address(), Some(address));
}

#[tokio::test]
async fn detects_a_lost_engine() {
    engine_lost(&dead_address().await, Duration::from_millis(1)).await;
}

#[tokio::test]
async fn engine_without_health_service_counts_as_alive() {
    let (address, _messages, _stop) = start().await;
    let lost = engine_lost(&address, Duration::from_millis(1));
    assert!(tokio::time::timeout(Duration::from_millis(200), lost).await.is_err());
}

const TOKEN: &str = "the-token-of-this-engine";

/// Reports the path of each call, and implements none.
#[derive(Clone)]
struct Paths(mpsc::UnboundedSender<String>);

impl Service<http::Request<Body>> for Paths {
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = std::future::Ready<Result<Self::Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let _ = self.0.send(request.uri().path().to_owned());
        std::future::ready(Ok(Status::unimplemented("").into_http()))
    }
}

/// Starts an engine that requires [`TOKEN`]. Returns its address, and the paths of the calls that it accepts.
async fn start_with_token() -> (String, mpsc::UnboundedReceiver<String>) {
    let (sender, paths) = mpsc::unbounded_channel();
    let listener = listen::bind(None).await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let access = Access::new(Some(TOKEN), TOKEN_VARIABLE).unwrap();
    tokio::spawn(serve_restricted(listener.into(), access, Paths(sender), CancellationToken::new()));
    (address, paths)
}

#[tokio::test]
#[allow(clippy::disallowed_methods, reason = "the test runs itself again, because it cannot set a variable")]
async fn logs_and_health_checks_carry_the_token() {
    if !std::env::var(TOKEN_VARIABLE).is_ok_and(|token| token == TOKEN) {
        let mut test = Command::new(std::env::current_exe().unwrap());
        let output = test.arg("logs_and_health_checks_carry_the_token").env(TOKEN_VARIABLE, TOKEN).output().unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(printed.contains("ok. 1 passed"), "{printed}");
        return;
    }

    let (address, mut paths) = start_with_token().await;
    EngineClient::attached(&address).warning("urn", "accepted").await;
    assert_eq!(paths.try_recv().unwrap(), "/pulumirpc.Engine/Log");

    tokio::spawn(async move { engine_lost(&address, Duration::from_millis(1)).await });
    let path = tokio::time::timeout(Duration::from_secs(30), paths.recv()).await.unwrap();
    assert_eq!(path.unwrap(), "/grpc.health.v1.Health/Check");
}

#[tokio::test]
async fn engine_that_rejects_the_health_check_counts_as_alive() {
    let (address, mut paths) = start_with_token().await;
    let lost = engine_lost(&address, Duration::from_millis(1));
    assert!(tokio::time::timeout(Duration::from_millis(200), lost).await.is_err());
    assert!(paths.try_recv().is_err());
}
