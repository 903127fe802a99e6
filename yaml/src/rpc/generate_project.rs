//! Serves `GenerateProject` in front of the generated service, whose released signature has no request fields.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::path::Path;
use std::task::{Context, Poll};

use protocol::plugin::{GrpcService, Plugin};
use tonic::body::Body;
use tonic::codegen::{BoxFuture, Service, http};
use tonic::server::{Grpc, UnaryService};
use tonic::{Request, Response, Status};

use super::schemas::Loader;
use super::{codegen, reply, worker};
use crate::diagnostic::Diagnostics;
use crate::project::convert::Conversion;

const PATH: &str = "/pulumirpc.LanguageRuntime/GenerateProject";

#[derive(Clone, PartialEq, prost::Message)]
struct GenerateProjectRequest {
    #[prost(string, tag = "1")]
    source_directory: String,
    #[prost(string, tag = "2")]
    target_directory: String,
    #[prost(string, tag = "3")]
    project: String,
    #[prost(bool, tag = "4")]
    strict: bool,
    #[prost(string, tag = "5")]
    loader_target: String,
    /// The path of each package's declaration file, by package name.
    #[prost(btree_map = "string, string", tag = "6")]
    local_dependencies: BTreeMap<String, String>,
}

#[derive(Clone)]
pub(super) struct WithGenerateProject<S> {
    pub service: S,
    pub plugin: Plugin,
}

impl<S: GrpcService> Service<http::Request<Body>> for WithGenerateProject<S> {
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<Self::Response, Infallible>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.service.poll_ready(context)
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        if request.uri().path() != PATH {
            return Box::pin(self.service.call(request));
        }
        let method = GenerateProject { engine_address: self.plugin.engine.address().unwrap_or_default() };
        Box::pin(async { Ok(Grpc::new(tonic_prost::ProstCodec::default()).unary(method, request).await) })
    }
}

struct GenerateProject {
    engine_address: String,
}

impl UnaryService<GenerateProjectRequest> for GenerateProject {
    type Response = ();
    type Future = BoxFuture<Response<()>, Status>;

    fn call(&mut self, request: Request<GenerateProjectRequest>) -> Self::Future {
        let engine_address = self.engine_address.clone();
        Box::pin(async { reply(worker::run(async move || generate(request.get_ref(), &engine_address).await).await??) })
    }
}

async fn generate(request: &GenerateProjectRequest, engine_address: &str) -> Result<(), Status> {
    let conversion = Conversion {
        source_directory: Path::new(&request.source_directory),
        target_directory: Path::new(&request.target_directory),
        project: &request.project,
        declarations: request.local_dependencies.values().map(Path::new).collect(),
        strict: request.strict,
    };
    let loader = Loader { address: &request.loader_target, project: Some(conversion.source_directory) };
    let diagnostics = Diagnostics::default();
    diagnostics.recover(conversion.run(&loader, &diagnostics));
    codegen::conclude(&diagnostics, engine_address).await
}
