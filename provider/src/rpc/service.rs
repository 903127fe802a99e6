//! Implements `pulumirpc.ResourceProvider`, wrapping every method with panic handling and logging.

use std::pin::Pin;
use std::sync::atomic::Ordering;

use protocol::pulumirpc::resource_provider_server::ResourceProvider;
use tonic::{Request, Response, Status};

use super::catch_panic::catch_panic;
use super::record::{ToJson, around};
use super::{Provider, VERSION, list, pb, schema};

/// The stream type of List.
type ListResults = Pin<Box<dyn tonic::codegen::tokio_stream::Stream<Item = Result<pb::ListResponse, Status>> + Send>>;

impl Provider {
    /// Handles one request. `about` is the URN or token to name if the handler panics.
    async fn handle<Q: ToJson, R: ToJson, F: Future<Output = Result<R, Status>>>(
        &self,
        method: &'static str,
        about: &str,
        request: Q,
        handler: impl FnOnce(Q) -> F,
    ) -> Result<Response<R>, Status> {
        let line = self.recorder.line(method, &request);
        // Each wrapper would otherwise reserve room for several copies of the handler's future.
        let handler = catch_panic(method, about, self.redacting(Box::pin(handler(request))));
        around(line, self.delivering(about, handler), R::to_json).await.map(Response::new)
    }
}

/// The messages of an old engine are those of any simple client, but every engine calls through Go's gRPC library.
fn is_from_engine<T>(request: &Request<T>) -> bool {
    let user_agent = request.metadata().get("user-agent").and_then(|value| value.to_str().ok());
    user_agent.is_some_and(|user_agent| user_agent.contains("grpc-go/"))
}

/// How long Cancel may read before it reports the resources that the state may lack.
const LAST_READS_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(2);

#[tonic::async_trait]
impl ResourceProvider for Provider {
    async fn handshake(
        &self,
        request: Request<pb::ProviderHandshakeRequest>,
    ) -> Result<Response<pb::ProviderHandshakeResponse>, Status> {
        let handler = async |request: pb::ProviderHandshakeRequest| {
            self.connect_engine(&request.engine_address).await;
            let is_recent = request.supports_refresh_before_update || request.supports_views;
            self.run().has_recent_handshake.store(is_recent, Ordering::Relaxed);
            Ok(pb::ProviderHandshakeResponse {
                accept_secrets: true,
                accept_resources: true,
                accept_outputs: false,
                supports_autonaming_configuration: true,
                ..pb::ProviderHandshakeResponse::default()
            })
        };
        self.handle("Handshake", "", request.into_inner(), handler).await
    }

    async fn attach(&self, request: Request<pb::PluginAttach>) -> Result<Response<()>, Status> {
        let handler = async |request: pb::PluginAttach| {
            self.connect_engine(&request.address).await;
            self.run().is_attached.store(true, Ordering::Relaxed);
            Ok(())
        };
        self.handle("Attach", "", request.into_inner(), handler).await
    }

    async fn get_plugin_info(&self, request: Request<()>) -> Result<Response<pb::PluginInfo>, Status> {
        let handler = async |()| Ok(pb::PluginInfo { version: VERSION.to_owned() });
        self.handle("GetPluginInfo", "", request.into_inner(), handler).await
    }

    async fn get_schema(
        &self,
        request: Request<pb::GetSchemaRequest>,
    ) -> Result<Response<pb::GetSchemaResponse>, Status> {
        let handler = async |request: pb::GetSchemaRequest| {
            let schema = match schema::of_package(&self.run(), &request)? {
                Some(json) => json.into(),
                None => schema::read(self.catalog.package_schema, &request)?,
            };
            Ok(pb::GetSchemaResponse { schema })
        };
        self.handle("GetSchema", "", request.into_inner(), handler).await
    }

    async fn check_config(&self, request: Request<pb::CheckRequest>) -> Result<Response<pb::CheckResponse>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        let handler = async |request: pb::CheckRequest| self.check_config(&request).await;
        self.handle("CheckConfig", &urn, request, handler).await
    }

    async fn diff_config(&self, request: Request<pb::DiffRequest>) -> Result<Response<pb::DiffResponse>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        let handler = async |request: pb::DiffRequest| self.diff_config(&request).await;
        self.handle("DiffConfig", &urn, request, handler).await
    }

    async fn configure(
        &self,
        request: Request<pb::ConfigureRequest>,
    ) -> Result<Response<pb::ConfigureResponse>, Status> {
        let is_engine = is_from_engine(&request);
        let request = request.into_inner();
        let urn = request.urn.clone().unwrap_or_default();
        let handler = async |request: pb::ConfigureRequest| {
            if is_engine {
                self.warn_about_engine(request.id.is_some()).await;
            }
            self.set_configuration(request).await
        };
        self.handle("Configure", &urn, request, handler).await
    }

    async fn check(&self, request: Request<pb::CheckRequest>) -> Result<Response<pb::CheckResponse>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        self.run().memory.new_resources.note_call(&urn, request.olds.as_ref().is_none_or(bytes::Bytes::is_empty));
        self.handle("Check", &urn, request, |request| self.check_resource(request)).await
    }

    async fn diff(&self, request: Request<pb::DiffRequest>) -> Result<Response<pb::DiffResponse>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        self.run().memory.new_resources.note_call(&urn, false);
        self.handle("Diff", &urn, request, |request| self.diff_resource(request)).await
    }

    async fn create(&self, request: Request<pb::CreateRequest>) -> Result<Response<pb::CreateResponse>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        let fields = vec![request.properties.clone()];
        let handler = |request| self.showing_retries(&urn, fields, Box::pin(self.create_resource(request)));
        self.handle("Create", &urn, request, handler).await
    }

    async fn read(&self, request: Request<pb::ReadRequest>) -> Result<Response<pb::ReadResponse>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        let fields = vec![request.inputs.clone(), request.properties.clone()];
        let handler = |request| self.showing_retries(&urn, fields, Box::pin(self.read_resource(request)));
        self.run().memory.new_resources.note_call(&urn, false);
        self.handle("Read", &urn, request, handler).await
    }

    async fn update(&self, request: Request<pb::UpdateRequest>) -> Result<Response<pb::UpdateResponse>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        let fields = vec![request.news.clone(), request.old_inputs.clone(), request.olds.clone()];
        let handler = |request| self.showing_retries(&urn, fields, Box::pin(self.update_resource(request)));
        self.handle("Update", &urn, request, handler).await
    }

    async fn delete(&self, request: Request<pb::DeleteRequest>) -> Result<Response<()>, Status> {
        let request = request.into_inner();
        let urn = request.urn.clone();
        let fields = vec![request.old_inputs.clone(), request.properties.clone()];
        let handler = |request| self.showing_retries(&urn, fields, Box::pin(self.delete_resource(request)));
        self.run().memory.new_resources.note_call(&urn, false);
        self.handle("Delete", &urn, request, handler).await
    }

    async fn cancel(&self, request: Request<()>) -> Result<Response<()>, Status> {
        // The engine signals the process after this response. Canceling runs wakers, which could panic.
        let handler = async |()| {
            self.run().operations.cancel();
            if let Some(configured) = self.run().configured.get().filter(|it| it.records.claims.is_deployment()) {
                let reads = Box::pin(configured.home.cloud.forget_creates_deleted_since());
                let _ = tokio::time::timeout(LAST_READS_TIMEOUT, reads).await;
            }
            self.inflight.finish_run(&self.engine).await;
            Ok(())
        };
        self.handle("Cancel", "", request.into_inner(), handler).await
    }

    async fn invoke(&self, request: Request<pb::InvokeRequest>) -> Result<Response<pb::InvokeResponse>, Status> {
        let request = request.into_inner();
        let token = request.tok.clone();
        self.handle("Invoke", &token, request, |request| self.invoke_function(request)).await
    }

    type ListStream = ListResults;

    async fn list(&self, request: Request<pb::ListRequest>) -> Result<Response<Self::ListStream>, Status> {
        let request = request.into_inner();
        let line = self.recorder.line("List", &request);
        let handler = catch_panic("List", &request.token, self.redacting(self.list_resources(&request)));
        let page =
            around(line, self.delivering("", handler), |page| page.iter().map(list::log_entry).collect()).await?;
        let messages = page.into_iter().map(|response| Ok(pb::ListResponse { response: Some(response) }));
        Ok(Response::new(Box::pin(tonic::codegen::tokio_stream::iter(messages))))
    }

    async fn call(&self, request: Request<pb::CallRequest>) -> Result<Response<pb::CallResponse>, Status> {
        let handler = async |_| Err(Status::unimplemented("Call is not yet implemented"));
        self.handle("Call", "", request.into_inner(), handler).await
    }

    async fn construct(
        &self,
        request: Request<pb::ConstructRequest>,
    ) -> Result<Response<pb::ConstructResponse>, Status> {
        let handler = async |request: pb::ConstructRequest| {
            let token = request.r#type;
            Err(Status::unimplemented(format!("Construct of {token}: the aws-native provider has no components")))
        };
        self.handle("Construct", "", request.into_inner(), handler).await
    }

    async fn parameterize(
        &self,
        request: Request<pb::ParameterizeRequest>,
    ) -> Result<Response<pb::ParameterizeResponse>, Status> {
        self.handle("Parameterize", "", request.into_inner(), |request| self.load_package(request)).await
    }

    async fn get_mapping(
        &self,
        request: Request<pb::GetMappingRequest>,
    ) -> Result<Response<pb::GetMappingResponse>, Status> {
        let handler = async |_| Ok(pb::GetMappingResponse::default());
        self.handle("GetMapping", "", request.into_inner(), handler).await
    }

    async fn get_mappings(
        &self,
        request: Request<pb::GetMappingsRequest>,
    ) -> Result<Response<pb::GetMappingsResponse>, Status> {
        let handler = async |_| Ok(pb::GetMappingsResponse::default());
        self.handle("GetMappings", "", request.into_inner(), handler).await
    }
}
