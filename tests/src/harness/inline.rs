//! A language host inside the test process, like that of an inline program of Pulumi's Automation API.
//!
//! It starts no process and loads no schema. Unlike the YAML host, it does not fail with a resource, so under
//! `--continue-on-error` one failure does not postpone the deletions of all other resources.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::Result;
use protocol::plugin;
use protocol::pulumirpc::resource_monitor_client::ResourceMonitorClient;
use protocol::pulumirpc::{RegisterResourceRequest, RegisterResourceResponse, RunRequest, RunResponse, StepResult};
use tokio::runtime::Runtime;
use tokio::task::JoinSet;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::http;
use tonic::server::Grpc;
use tonic::transport::Channel;
use tonic_prost::ProstCodec;
use tower::service_fn;

/// How soon the program notices a result that the test has added.
const TICK: Duration = Duration::from_millis(50);

/// A running host. Dropping it stops it.
pub struct InlineHost<P = InlineProgram> {
    address: String,
    program: Arc<Mutex<P>>,
    _runtime: Runtime,
}

/// The connection of a running program to the engine.
pub struct Monitor {
    client: ResourceMonitorClient<Channel>,
    stack: String,
}

/// What a host runs.
pub trait Program: Default + Send + 'static {
    /// Registers the resources, and returns whether the program succeeded.
    fn run(program: Arc<Mutex<Self>>, monitor: Monitor) -> impl Future<Output = Result<bool>> + Send;
}

/// Independent resources, and how the program ends.
#[derive(Clone, Default)]
pub struct InlineProgram {
    pub(crate) resources: Vec<RegisterResourceRequest>,
    /// If set, the program waits for this after its last resource, and then fails.
    pub(crate) failure: Option<CancellationToken>,
    /// Whether the engine has reported success, by logical name, for each registration that it has answered.
    /// Adding one ends the wait for that registration.
    pub(crate) results: BTreeMap<String, bool>,
}

impl<P: Program> InlineHost<P> {
    /// Starts a host with an empty program.
    pub fn start() -> Result<Self> {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
        let listener = runtime.block_on(plugin::listen::bind(None))?;
        let address = listener.local_addr()?.to_string();
        let program = Arc::<Mutex<P>>::default();
        let shared = Arc::clone(&program);
        let service = service_fn(move |call| route(call, Arc::clone(&shared)));
        runtime.spawn(plugin::serve(listener, service, CancellationToken::new()));
        Ok(Self { address, program, _runtime: runtime })
    }

    /// The project file that makes the engine use this host.
    #[must_use]
    pub fn project(&self, name: &str) -> String {
        format!("name: {name}\nruntime: {{ name: client, options: {{ address: \"{}\" }} }}\n", self.address)
    }

    /// The program of the next or the current command.
    pub fn program(&self) -> MutexGuard<'_, P> {
        lock(&self.program)
    }
}

pub(crate) fn lock<P>(program: &Mutex<P>) -> MutexGuard<'_, P> {
    program.lock().unwrap_or_else(PoisonError::into_inner)
}

async fn route<P: Program>(
    call: http::Request<Body>,
    program: Arc<Mutex<P>>,
) -> Result<http::Response<Body>, Infallible> {
    if !call.uri().path().ends_with("/Run") {
        // An empty message is a valid response to everything else.
        let empty = service_fn(|_: tonic::Request<()>| async { Ok::<_, Status>(tonic::Response::new(())) });
        return Ok(Grpc::new(ProstCodec::<(), ()>::default()).unary(empty, call).await);
    }
    let service = service_fn(move |request: tonic::Request<RunRequest>| {
        let program = Arc::clone(&program);
        let running = async { P::run(program, Monitor::connect(request.into_inner()).await?).await };
        async {
            let bail = !running.await.unwrap_or(false);
            Ok::<_, Status>(tonic::Response::new(RunResponse { error: String::new(), bail }))
        }
    });
    Ok(Grpc::new(ProstCodec::<RunResponse, RunRequest>::default()).unary(service, call).await)
}

impl Monitor {
    async fn connect(request: RunRequest) -> Result<Self> {
        let channel = Channel::from_shared(format!("http://{}", request.monitor_address))?.connect().await?;
        let mut client = ResourceMonitorClient::new(channel);
        let name = format!("{}-{}", request.project, request.stack);
        let stack = RegisterResourceRequest { r#type: "pulumi:pulumi:Stack".to_owned(), name, ..Default::default() };
        let stack = client.register_resource(stack).await?.into_inner().urn;
        Ok(Self { client, stack })
    }

    /// Registers a child of the stack.
    pub fn register(
        &self,
        resource: RegisterResourceRequest,
    ) -> impl Future<Output = Result<RegisterResourceResponse>> + use<> {
        let resource = RegisterResourceRequest {
            parent: self.stack.clone(),
            accept_secrets: true,
            supports_partial_values: true,
            supports_result_reporting: true,
            ..resource
        };
        let mut client = self.client.clone();
        async move { Ok(client.register_resource(resource).await?.into_inner()) }
    }
}

impl Program for InlineProgram {
    /// Registers all resources at once.
    async fn run(program: Arc<Mutex<Self>>, monitor: Monitor) -> Result<bool> {
        let Self { resources, failure, .. } = lock(&program).clone();
        let (mut registrations, count) = (JoinSet::new(), resources.len());
        for resource in resources {
            let (name, response) = (resource.name.clone(), monitor.register(resource));
            registrations.spawn(async move { (name, response.await) });
        }
        while lock(&program).results.len() < count {
            if let Ok(Some(registration)) = timeout(TICK, registrations.join_next()).await {
                let (name, response) = registration?;
                lock(&program).results.insert(name, response?.result == i32::from(StepResult::Success));
            }
        }
        let Some(failure) = failure else { return Ok(true) };
        failure.cancelled().await;
        Ok(false)
    }
}
