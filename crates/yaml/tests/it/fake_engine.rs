//! An engine that records requests and echoes inputs as outputs.
//!
//! Some resource names select a behavior: `fails`, `rejected`, `untargeted`, and `paired…`, which waits for another.
//! A function fails or returns nothing if its `label` is `fails` or `empty`.
//! Both return [`FakeEngine::error`] if a test has set it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use protocol::codec::{EncodeOptions, encode};
use protocol::loader::loader_server::Loader;
use protocol::pulumirpc::engine_server::Engine;
use protocol::pulumirpc::resource_monitor_server::ResourceMonitor;
use protocol::{loader, pulumirpc as wire};
use tokio::sync::{Barrier, Notify};
use tonic::{Request, Response, Status};
use value::Value;

use crate::transcript::{self, URN_PREFIX};

type Reply<T> = Result<Response<T>, Status>;

pub struct FakeEngine {
    pub preview: bool,
    /// Signaled when a `paired…` resource starts to wait.
    pub waiting: Notify,
    /// The response to every function call and every registration of a custom resource.
    pub error: Mutex<Option<Status>>,
    pair: Barrier,
    requests: Mutex<Vec<String>>,
    log: Mutex<Vec<String>>,
}

impl FakeEngine {
    pub fn new(preview: bool) -> Arc<Self> {
        Arc::new(Self {
            preview,
            waiting: Notify::new(),
            error: Mutex::default(),
            pair: Barrier::new(2),
            requests: Mutex::default(),
            log: Mutex::default(),
        })
    }

    /// Returns the log and the requests since the last call. Requests are concurrent, so they are sorted.
    pub fn take_transcript(&self) -> String {
        let mut requests = std::mem::take(&mut *self.requests.lock().unwrap());
        requests.retain(|request| {
            !["register component shop-dev pulumi:pulumi:Stack", "outputs"].contains(&request.as_str())
        });
        requests.sort_by_key(|request| (request.starts_with("outputs"), request.clone()));
        let entries: String = self.log.lock().unwrap().drain(..).chain(requests).map(|entry| entry + "\n").collect();
        entries.replace(URN_PREFIX, "")
    }

    pub fn record(&self, request: String) {
        self.requests.lock().unwrap().push(request);
    }
}

#[tonic::async_trait]
impl ResourceMonitor for FakeEngine {
    /// A method echoes its arguments.
    async fn call(&self, request: Request<wire::ResourceCallRequest>) -> Reply<wire::CallResponse> {
        let wire::ResourceCallRequest { tok, args, arg_dependencies, provider, version, .. } = request.into_inner();
        let dependencies = Vec::from_iter(BTreeMap::from_iter(arg_dependencies).into_values().flat_map(|it| it.urns));
        let route = format!("[provider, version, dependencies] {provider:?}, {version:?}, {dependencies:?}");
        self.record(format!("call {tok}{}\n  {route}", transcript::properties(&args)));
        let mut result = transcript::decode(&args);
        result.remove("__self__");
        let mut response =
            wire::CallResponse { r#return: Some(encode(&result, EncodeOptions::KEEP)), ..Default::default() };
        if result.get("label") == Some(&"fails".into()) {
            response.failures.push(wire::CheckFailure { property: "label".into(), reason: "no such label".into() });
        }
        Ok(response.into())
    }

    async fn register_resource(
        &self,
        request: Request<wire::RegisterResourceRequest>,
    ) -> Reply<wire::RegisterResourceResponse> {
        let request = request.into_inner();
        self.record(transcript::register(&request));
        if let Some(error) = self.error.lock().unwrap().clone().filter(|_| request.custom) {
            return Err(error);
        }

        let name = request.name.as_str();
        let mut response = wire::RegisterResourceResponse {
            urn: format!("{URN_PREFIX}{}::{name}", request.r#type),
            ..Default::default()
        };
        let mut outputs = transcript::decode(&request.object);
        if name.starts_with("paired") {
            self.waiting.notify_one();
            self.pair.wait().await;
        }
        match name {
            "fails" => response.set_result(wire::StepResult::Fail),
            "rejected" => return Err(Status::invalid_argument("the engine rejected the request")),
            "untargeted" => response.unknown = true,
            _ if self.preview || !request.custom => {}
            _ => {
                response.id = format!("{name}-id");
                outputs.insert("arn".to_owned(), format!("arn:{name}").into());
            }
        }
        response.object = Some(encode(&outputs, EncodeOptions::KEEP));
        Ok(response.into())
    }

    async fn read_resource(&self, request: Request<wire::ReadResourceRequest>) -> Reply<wire::ReadResourceResponse> {
        let request = request.into_inner();
        self.record(transcript::read(&request));
        let mut state = transcript::decode(&request.properties);
        state.insert("outputs".to_owned(), Value::object([("vpc", "vpc-1".into()), ("key", Value::secret("k"))]));
        let urn = format!("{URN_PREFIX}{}::{}", request.r#type, request.name);
        Ok(wire::ReadResourceResponse {
            urn,
            properties: Some(encode(&state, EncodeOptions::KEEP)),
            ..Default::default()
        }
        .into())
    }

    async fn invoke(&self, request: Request<wire::ResourceInvokeRequest>) -> Reply<wire::ResourceInvokeResponse> {
        self.record(transcript::invoke(request.get_ref()));
        if let Some(error) = self.error.lock().unwrap().clone() {
            return Err(error);
        }

        let result = match transcript::decode(&request.get_ref().args).get("label").and_then(Value::as_str) {
            Some("fails") => return Err(Status::unknown("the service is busy")),
            Some("empty") => None,
            _ => request.into_inner().args,
        };
        Ok(wire::ResourceInvokeResponse { r#return: result, ..Default::default() }.into())
    }

    async fn register_resource_outputs(&self, request: Request<wire::RegisterResourceOutputsRequest>) -> Reply<()> {
        self.record(format!("outputs{}", transcript::properties(&request.get_ref().outputs)));
        Ok(().into())
    }

    async fn register_package(
        &self,
        request: Request<wire::RegisterPackageRequest>,
    ) -> Reply<wire::RegisterPackageResponse> {
        self.record(transcript::package(request.get_ref()));
        Ok(wire::RegisterPackageResponse { r#ref: format!("{}-ref", request.get_ref().name) }.into())
    }

    async fn supports_feature(&self, _: Request<wire::SupportsFeatureRequest>) -> Reply<wire::SupportsFeatureResponse> {
        Ok(wire::SupportsFeatureResponse { has_support: true }.into())
    }
}

#[tonic::async_trait]
impl Loader for FakeEngine {
    async fn get_schema(&self, request: Request<loader::GetSchemaRequest>) -> Reply<loader::GetSchemaResponse> {
        let request = request.into_inner();
        match request.parameterization.map_or(request.package, |parameter| parameter.name).as_str() {
            "store" | "kubernetes" => {
                Ok(loader::GetSchemaResponse { schema: include_str!("../store.json").into() }.into())
            }
            _ => Err(Status::unknown("no such plugin")),
        }
    }
}

#[tonic::async_trait]
impl Engine for FakeEngine {
    async fn log(&self, request: Request<wire::LogRequest>) -> Reply<()> {
        self.log.lock().unwrap().push(format!("{:?}: {}", request.get_ref().severity(), request.get_ref().message));
        Ok(().into())
    }

    async fn require_pulumi_version(
        &self,
        _: Request<wire::RequirePulumiVersionRequest>,
    ) -> Reply<wire::RequirePulumiVersionResponse> {
        Err(Status::failed_precondition("the CLI is too old"))
    }

    async fn get_root_resource(
        &self,
        _: Request<wire::GetRootResourceRequest>,
    ) -> Reply<wire::GetRootResourceResponse> {
        Err(Status::unimplemented("unexpected call"))
    }

    async fn set_root_resource(
        &self,
        _: Request<wire::SetRootResourceRequest>,
    ) -> Reply<wire::SetRootResourceResponse> {
        Err(Status::unimplemented("unexpected call"))
    }

    async fn start_debugging(&self, _: Request<wire::StartDebuggingRequest>) -> Reply<()> {
        Err(Status::unimplemented("unexpected call"))
    }
}
