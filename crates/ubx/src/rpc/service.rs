//! The methods of `UbxPlugin`. Failures are part of the response, so the gRPC status is OK.

use std::sync::Arc;

use futures_util::stream::{self, BoxStream};
use protocol::ubx as pb;
use protocol::ubx::ubx_plugin_server::UbxPlugin;
use tokio::sync::{mpsc, watch};
use tokio::task::block_in_place;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

use super::schemas::SchemaCache;
use crate::artifact::Artifact;
use crate::compile::package_names;
use crate::engine::Action;
use crate::error::Result;
use crate::ir::Ir;
use crate::operations::{self, Deployment, Source, StackMeta};
use crate::store::Store;

type Events = BoxStream<'static, Result<pb::ProgressEvent, Status>>;

/// Each engine run is a task of its own, so that it can stop gracefully after its client has disconnected.
#[derive(Clone)]
pub(super) struct Service {
    store: Arc<Store>,
    schemas: Arc<SchemaCache>,
    shutdown: CancellationToken,
    /// Each running task holds a receiver, so that [`Self::drained`] can wait until none is left.
    runs: watch::Sender<()>,
}

impl Service {
    pub(super) fn new(store: Store, shutdown: CancellationToken) -> Self {
        Self { store: Arc::new(store), schemas: Arc::default(), shutdown, runs: watch::Sender::default() }
    }

    /// Waits for shutdown and then for every engine to stop.
    pub(super) async fn drained(&self) {
        self.shutdown.cancelled().await;
        self.runs.closed().await;
    }

    async fn build(&self, source: Source) -> Result<Artifact> {
        let ir = block_in_place(|| Ir::parse(&source.ir_json, &source.ir_schema_version))?;
        let packages = self.schemas.load(package_names(&ir).collect()).await?;
        block_in_place(|| operations::build(&self.store, &source, &ir, &packages))
    }

    fn deploy(&self, request: Deployment) -> Response<Events> {
        let (service, cancel) = (self.clone(), self.shutdown.child_token());
        let cancel_on_drop = cancel.clone().drop_guard();
        // Unbounded, so that a slow client cannot stall the engine.
        let (sender, mut receiver) = mpsc::unbounded_channel();
        tokio::spawn(async move {
            let _run = service.runs.subscribe();
            operations::deploy(&service.store, &request, &cancel, |event| drop(sender.send(Ok(event.into_wire()))))
                .await;
        });
        Response::new(Box::pin(stream::poll_fn(move |context| {
            let _owned_by_stream = &cancel_on_drop;
            receiver.poll_recv(context)
        })))
    }
}

#[tonic::async_trait]
impl UbxPlugin for Service {
    type ApplyStream = Events;
    type DestroyStream = Events;

    async fn compile(&self, request: Request<pb::CompileRequest>) -> Result<Response<pb::CompileResponse>, Status> {
        let pb::CompileRequest { stack_dir, meta, ir_json, ir_schema_version } = request.into_inner();
        let source = Source { stack_dir, meta: StackMeta::from_wire(meta), ir_json: ir_json.into(), ir_schema_version };
        let (artifact_uri, error) = in_band(self.build(source).await.and_then(|artifact| self.store.save(&artifact)));
        Ok(Response::new(pb::CompileResponse { artifact_uri, error }))
    }

    async fn plan(&self, request: Request<pb::PlanRequest>) -> Result<Response<pb::PlanResponse>, Status> {
        let pb::PlanRequest { stack_dir, meta, ir_json, ir_schema_version, targets } = request.into_inner();
        let source = Source { stack_dir, meta: StackMeta::from_wire(meta), ir_json: ir_json.into(), ir_schema_version };
        let (service, cancel) = (self.clone(), self.shutdown.child_token());
        let _cancel_on_drop = cancel.clone().drop_guard();
        let task = tokio::spawn(async move {
            let artifact = service.build(source).await?;
            let _run = service.runs.subscribe();
            operations::plan(&service.store, &artifact, &targets, &cancel).await
        });
        let result = task.await.map_err(|_| Status::internal("Plan hit a bug in ubx-pulumi; please report it"))?;
        let (summary, error) = in_band(result);
        Ok(Response::new(pb::PlanResponse { summary, error }))
    }

    async fn apply(&self, request: Request<pb::ApplyRequest>) -> Result<Response<Events>, Status> {
        let pb::ApplyRequest { artifact_uri, meta, targets } = request.into_inner();
        Ok(self.deploy(Deployment { action: Action::Apply, artifact_uri, meta: StackMeta::from_wire(meta), targets }))
    }

    async fn destroy(&self, request: Request<pb::DestroyRequest>) -> Result<Response<Events>, Status> {
        let pb::DestroyRequest { artifact_uri, meta } = request.into_inner();
        let meta = StackMeta::from_wire(meta);
        Ok(self.deploy(Deployment { action: Action::Destroy, artifact_uri, meta, targets: Vec::new() }))
    }
}

/// Splits a result into a response's value and error fields.
fn in_band(result: Result<String>) -> (String, String) {
    match result {
        Ok(value) => (value, String::new()),
        Err(error) => (String::new(), error.to_string()),
    }
}
