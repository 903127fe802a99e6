//! Adds `Call`, which the generated server lacks, to the fake resource monitor. A method echoes its arguments.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::future::{Ready, ready};
use std::sync::Arc;
use std::task::{Context, Poll};

use bytes::Bytes;
use protocol::codec::{EncodeOptions, encode};
use protocol::pulumirpc::call_request::ArgumentDependencies;
use protocol::pulumirpc::resource_monitor_server::{ResourceMonitorServer, SERVICE_NAME};
use protocol::pulumirpc::{CallResponse, CheckFailure};
use tonic::body::Body;
use tonic::codegen::{BoxFuture, Service, http};
use tonic::server::{Grpc, NamedService, UnaryService};
use tonic::{Request, Response, Status};
use tonic_prost::ProstCodec;

use crate::fake_engine::FakeEngine;
use crate::transcript;

#[derive(prost::Message)]
struct CallRequest {
    #[prost(string, tag = "1")]
    tok: String,
    #[prost(bytes = "bytes", optional, tag = "2")]
    args: Option<Bytes>,
    #[prost(btree_map = "string, message", tag = "3")]
    arg_dependencies: BTreeMap<String, ArgumentDependencies>,
    #[prost(string, tag = "4")]
    provider: String,
    #[prost(string, tag = "5")]
    version: String,
}

#[derive(Clone)]
pub struct MonitorWithMethods(pub Arc<FakeEngine>);

impl NamedService for MonitorWithMethods {
    const NAME: &'static str = SERVICE_NAME;
}

impl Service<http::Request<Body>> for MonitorWithMethods {
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<Self::Response, Infallible>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let engine = Arc::clone(&self.0);
        if request.uri().path() != format!("/{SERVICE_NAME}/Call") {
            return ResourceMonitorServer::from_arc(engine).call(request);
        }
        Box::pin(async { Ok(Grpc::new(ProstCodec::default()).unary(Echo(engine), request).await) })
    }
}

struct Echo(Arc<FakeEngine>);

impl UnaryService<CallRequest> for Echo {
    type Response = CallResponse;
    type Future = Ready<Result<Response<CallResponse>, Status>>;

    fn call(&mut self, request: Request<CallRequest>) -> Self::Future {
        let CallRequest { tok, args, arg_dependencies, provider, version } = request.into_inner();
        let dependencies: Vec<_> = arg_dependencies.into_values().flat_map(|it| it.urns).collect();
        let route = format!("[provider, version, dependencies] {provider:?}, {version:?}, {dependencies:?}");
        self.0.record(format!("call {tok}{}\n  {route}", transcript::properties(&args)));
        let mut result = transcript::decode(&args);
        result.remove("__self__");
        let mut response = CallResponse { r#return: Some(encode(&result, EncodeOptions::KEEP)), ..Default::default() };
        if result.get("label") == Some(&"fails".into()) {
            response.failures.push(CheckFailure { property: "label".into(), reason: "no such label".into() });
        }
        ready(Ok(response.into()))
    }
}
