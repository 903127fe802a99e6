//! The engine of the provider under test. It only records warnings, which some checks expect.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::Result;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::engine_server::{Engine, EngineServer};
use tokio_util::sync::CancellationToken;
use tonic::{Request, Response, Status};

/// The messages by URN.
#[derive(Clone, Default)]
pub(crate) struct Warnings(Arc<Mutex<BTreeMap<String, Vec<String>>>>);

impl Warnings {
    /// Serves the engine until the runtime ends, and returns its address.
    pub(super) async fn serve(&self) -> Result<String> {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
        let address = listener.local_addr()?.to_string();
        tokio::spawn(protocol::plugin::serve(listener, EngineServer::new(self.clone()), CancellationToken::new()));
        Ok(address)
    }

    /// Removes and returns the warnings about a resource. The provider delivers them before it responds to an RPC.
    pub(super) fn take(&self, urn: &str) -> Vec<String> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).remove(urn).unwrap_or_default()
    }
}

#[tonic::async_trait]
impl Engine for Warnings {
    async fn log(&self, request: Request<pb::LogRequest>) -> Result<Response<()>, Status> {
        let request = request.into_inner();
        if request.severity() == pb::LogSeverity::Warning {
            // A logical name must not count as the mention of a property.
            let name = request.urn.rsplit("::").next().unwrap_or_default();
            let message = request.message.replace(&format!("resource \"{name}\": "), "");
            let mut warnings = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            warnings.entry(request.urn).or_default().push(message);
        }
        Ok(Response::new(()))
    }

    async fn get_root_resource(
        &self,
        _: Request<pb::GetRootResourceRequest>,
    ) -> Result<Response<pb::GetRootResourceResponse>, Status> {
        Err(unimplemented())
    }

    async fn set_root_resource(
        &self,
        _: Request<pb::SetRootResourceRequest>,
    ) -> Result<Response<pb::SetRootResourceResponse>, Status> {
        Err(unimplemented())
    }

    async fn start_debugging(&self, _: Request<pb::StartDebuggingRequest>) -> Result<Response<()>, Status> {
        Err(unimplemented())
    }

    async fn require_pulumi_version(
        &self,
        _: Request<pb::RequirePulumiVersionRequest>,
    ) -> Result<Response<pb::RequirePulumiVersionResponse>, Status> {
        Err(unimplemented())
    }
}

fn unimplemented() -> Status {
    Status::unimplemented("this engine only records warnings")
}
