//! Implements `pulumirpc.ResourceProvider`, wrapping every method with panic handling and logging.

use std::pin::Pin;
use std::sync::atomic::Ordering;

use protocol::pulumirpc::resource_provider_server::ResourceProvider;
use tonic::{Request, Response, Status};

use super::catch_panic::catch_panic;
use super::record::{ToJson, around};
use super::{Provider, Reply, VERSION, list, pb, schema};

/// The stream type of List.
type ListResults = Pin<Box<dyn tonic::codegen::tokio_stream::Stream<Item = Result<pb::ListResponse, Status>> + Send>>;

impl Provider {
    /// Handles a request about a URN or a token, which `about` selects. It is named if the handler panics.
    async fn handle_about<Q: ToJson, R: ToJson, F: Future<Output = Result<R, Status>>>(
        &self,
        method: &'static str,
        request: Request<Q>,
        about: fn(&Q) -> &str,
        handler: impl FnOnce(Q) -> F,
    ) -> Reply<R> {
        let request = request.into_inner();
        let about = &about(&request).to_owned();
        let line = self.recorder.line(method, &request);
        // Each wrapper would otherwise reserve room for several copies of the handler's future.
        let handler = catch_panic(method, about, self.redacting(Box::pin(handler(request))));
        around(line, self.delivering(about, handler), R::to_json).await.map(Response::new)
    }

    async fn handle<Q: ToJson, R: ToJson, F: Future<Output = Result<R, Status>>>(
        &self,
        method: &'static str,
        request: Request<Q>,
        handler: impl FnOnce(Q) -> F,
    ) -> Reply<R> {
        self.handle_about(method, request, |_| "", handler).await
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
    async fn handshake(&self, request: Request<pb::ProviderHandshakeRequest>) -> Reply<pb::ProviderHandshakeResponse> {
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
        self.handle("Handshake", request, handler).await
    }

    async fn attach(&self, request: Request<pb::PluginAttach>) -> Reply<()> {
        let handler = async |request: pb::PluginAttach| {
            self.connect_engine(&request.address).await;
            self.run().is_attached.store(true, Ordering::Relaxed);
            Ok(())
        };
        self.handle("Attach", request, handler).await
    }

    async fn get_plugin_info(&self, request: Request<()>) -> Reply<pb::PluginInfo> {
        let handler = async |()| Ok(pb::PluginInfo { version: VERSION.to_owned() });
        self.handle("GetPluginInfo", request, handler).await
    }

    async fn get_schema(&self, request: Request<pb::GetSchemaRequest>) -> Reply<pb::GetSchemaResponse> {
        let handler = async |request: pb::GetSchemaRequest| {
            let schema = match schema::of_package(&self.run(), &request)? {
                Some(json) => json.into(),
                None => schema::read(self.catalog.package_schema, &request)?,
            };
            Ok(pb::GetSchemaResponse { schema })
        };
        self.handle("GetSchema", request, handler).await
    }

    async fn check_config(&self, request: Request<pb::CheckRequest>) -> Reply<pb::CheckResponse> {
        let handler = async |request: pb::CheckRequest| self.check_config(&request).await;
        self.handle_about("CheckConfig", request, |it| &it.urn, handler).await
    }

    async fn diff_config(&self, request: Request<pb::DiffRequest>) -> Reply<pb::DiffResponse> {
        let handler = async |request: pb::DiffRequest| self.diff_config(&request).await;
        self.handle_about("DiffConfig", request, |it| &it.urn, handler).await
    }

    async fn configure(&self, request: Request<pb::ConfigureRequest>) -> Reply<pb::ConfigureResponse> {
        let is_engine = is_from_engine(&request);
        let handler = async |request: pb::ConfigureRequest| {
            if is_engine {
                self.warn_about_engine(request.id.is_some()).await;
            }
            self.set_configuration(request).await
        };
        self.handle_about("Configure", request, |it| it.urn(), handler).await
    }

    async fn check(&self, request: Request<pb::CheckRequest>) -> Reply<pb::CheckResponse> {
        let pb::CheckRequest { urn, olds, .. } = request.get_ref();
        self.run().memory.new_resources.note_call(urn, olds.as_ref().is_none_or(bytes::Bytes::is_empty));
        self.handle_about("Check", request, |it| &it.urn, |request| self.check_resource(request)).await
    }

    async fn diff(&self, request: Request<pb::DiffRequest>) -> Reply<pb::DiffResponse> {
        self.run().memory.new_resources.note_call(&request.get_ref().urn, false);
        self.handle_about("Diff", request, |it| &it.urn, |request| self.diff_resource(request)).await
    }

    async fn create(&self, request: Request<pb::CreateRequest>) -> Reply<pb::CreateResponse> {
        let handler = |it: pb::CreateRequest| {
            self.showing_retries(it.urn.clone(), vec![it.properties.clone()], Box::pin(self.create_resource(it)))
        };
        self.handle_about("Create", request, |it| &it.urn, handler).await
    }

    async fn read(&self, request: Request<pb::ReadRequest>) -> Reply<pb::ReadResponse> {
        let handler = |it: pb::ReadRequest| {
            self.showing_retries(
                it.urn.clone(),
                vec![it.inputs.clone(), it.properties.clone()],
                Box::pin(self.read_resource(it)),
            )
        };
        self.run().memory.new_resources.note_call(&request.get_ref().urn, false);
        self.handle_about("Read", request, |it| &it.urn, handler).await
    }

    async fn update(&self, request: Request<pb::UpdateRequest>) -> Reply<pb::UpdateResponse> {
        let handler = |it: pb::UpdateRequest| {
            self.showing_retries(
                it.urn.clone(),
                vec![it.news.clone(), it.old_inputs.clone(), it.olds.clone()],
                Box::pin(self.update_resource(it)),
            )
        };
        self.handle_about("Update", request, |it| &it.urn, handler).await
    }

    async fn delete(&self, request: Request<pb::DeleteRequest>) -> Reply<()> {
        let handler = |it: pb::DeleteRequest| {
            self.showing_retries(
                it.urn.clone(),
                vec![it.old_inputs.clone(), it.properties.clone()],
                Box::pin(self.delete_resource(it)),
            )
        };
        self.run().memory.new_resources.note_call(&request.get_ref().urn, false);
        self.handle_about("Delete", request, |it| &it.urn, handler).await
    }

    async fn cancel(&self, request: Request<()>) -> Reply<()> {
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
        self.handle("Cancel", request, handler).await
    }

    async fn invoke(&self, request: Request<pb::InvokeRequest>) -> Reply<pb::InvokeResponse> {
        self.handle_about("Invoke", request, |it| &it.tok, |request| self.invoke_function(request)).await
    }

    type ListStream = ListResults;

    async fn list(&self, request: Request<pb::ListRequest>) -> Reply<Self::ListStream> {
        let request = request.into_inner();
        let line = self.recorder.line("List", &request);
        let handler = catch_panic("List", &request.token, self.redacting(self.list_resources(&request)));
        let page =
            around(line, self.delivering("", handler), |page| page.iter().map(list::log_entry).collect()).await?;
        let messages = page.into_iter().map(|response| Ok(pb::ListResponse { response: Some(response) }));
        Ok(Response::new(Box::pin(tonic::codegen::tokio_stream::iter(messages))))
    }

    async fn call(&self, request: Request<pb::CallRequest>) -> Reply<pb::CallResponse> {
        let handler = async |_| Err(Status::unimplemented("Call is not yet implemented"));
        self.handle("Call", request, handler).await
    }

    async fn construct(&self, request: Request<pb::ConstructRequest>) -> Reply<pb::ConstructResponse> {
        let handler = async |request: pb::ConstructRequest| {
            let token = request.r#type;
            Err(Status::unimplemented(format!("Construct of {token}: the aws-native provider has no components")))
        };
        self.handle("Construct", request, handler).await
    }

    async fn parameterize(&self, request: Request<pb::ParameterizeRequest>) -> Reply<pb::ParameterizeResponse> {
        self.handle("Parameterize", request, |request| self.load_package(request)).await
    }

    async fn get_mapping(&self, request: Request<pb::GetMappingRequest>) -> Reply<pb::GetMappingResponse> {
        let handler = async |_| Ok(pb::GetMappingResponse::default());
        self.handle("GetMapping", request, handler).await
    }

    async fn get_mappings(&self, request: Request<pb::GetMappingsRequest>) -> Reply<pb::GetMappingsResponse> {
        let handler = async |_| Ok(pb::GetMappingsResponse::default());
        self.handle("GetMappings", request, handler).await
    }
}
