//! The engine's log service, which records the messages that a user would see.

use std::sync::{Arc, Mutex};

use protocol::plugin::{listen, serve};
use protocol::pulumirpc as pb;
use protocol::pulumirpc::engine_server::{Engine, EngineServer};
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

#[derive(Clone, Default)]
pub struct RecordingEngine(Arc<Mutex<Vec<pb::LogRequest>>>);

impl RecordingEngine {
    /// Serves until the runtime ends, and returns the address.
    pub async fn listen(&self) -> String {
        let listener = listen::bind(None).await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        tokio::spawn(serve(listener, EngineServer::new(self.clone()), CancellationToken::new()));
        address
    }

    /// Removes and returns the messages so far.
    pub fn take(&self) -> Vec<pb::LogRequest> {
        std::mem::take(&mut self.0.lock().unwrap())
    }
}

#[tonic::async_trait]
impl Engine for RecordingEngine {
    async fn log(&self, request: Request<pb::LogRequest>) -> Result<Response<()>, Status> {
        self.0.lock().unwrap().push(request.into_inner());
        Ok(Response::new(()))
    }

    async fn get_root_resource(
        &self,
        _: Request<pb::GetRootResourceRequest>,
    ) -> Result<Response<pb::GetRootResourceResponse>, Status> {
        Err(Status::unimplemented(""))
    }

    async fn set_root_resource(
        &self,
        _: Request<pb::SetRootResourceRequest>,
    ) -> Result<Response<pb::SetRootResourceResponse>, Status> {
        Err(Status::unimplemented(""))
    }

    async fn start_debugging(&self, _: Request<pb::StartDebuggingRequest>) -> Result<Response<()>, Status> {
        Err(Status::unimplemented(""))
    }

    async fn require_pulumi_version(
        &self,
        _: Request<pb::RequirePulumiVersionRequest>,
    ) -> Result<Response<pb::RequirePulumiVersionResponse>, Status> {
        Err(Status::unimplemented(""))
    }
}
