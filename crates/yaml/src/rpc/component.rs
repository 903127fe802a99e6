//! The `ResourceProvider` service of a component plugin, served inside the host process.

use std::path::Path;

use bytes::Bytes;
use futures_util::stream::{self, BoxStream, Empty, StreamExt as _};
use protocol::pulumirpc::resource_provider_server::ResourceProvider;
use protocol::pulumirpc::run_plugin_response::Output;
use protocol::{plugin, pulumirpc as wire};
use tokio_util::sync::CancellationToken;
use tonic::{Request, Status};

use super::session::{self, Launch};
use super::{Reply, reply, worker};
use crate::component_schema;
use crate::diagnostic::Diagnostics;
use crate::project::Project;

/// Starts the provider and returns what a plugin process would print. Dropping the stream stops the provider.
pub(super) async fn serve(
    launch: Launch,
    stop: CancellationToken,
) -> Result<BoxStream<'static, Result<wire::RunPluginResponse, Status>>, Status> {
    let outputs = match worker::run(async move || ComponentProvider::load(launch)).await? {
        Err(errors) => stream::iter([Output::Stderr(format!("error: {errors}\n").into()), Output::Exitcode(1)]).boxed(),
        Ok(provider) => {
            let listener = plugin::listen::bind(None).await.map_err(|cause| Status::unavailable(cause.to_string()))?;
            let port = Output::Stdout(format!("{}\n", listener.local_addr()?.port()).into());
            let server = tokio::spawn(plugin::serve_restricted(
                listener.into(),
                plugin::Access::PLUGIN,
                plugin::resource_provider(provider),
                stop.clone(),
            ));
            let stop_on_drop = stop.drop_guard();
            let exit = async move {
                let _stop_on_drop = stop_on_drop;
                Output::Exitcode(server.await.is_err().into())
            };
            stream::iter([port]).chain(stream::once(exit)).boxed()
        }
    };
    Ok(outputs.map(|output| Ok(wire::RunPluginResponse { output: Some(output) })).boxed())
}

struct ComponentProvider {
    launch: Launch,
    version: String,
    schema: Bytes,
}

impl ComponentProvider {
    fn load(launch: Launch) -> Result<Self, String> {
        let diagnostics = Diagnostics::default();
        let project =
            diagnostics.recover(Project::load_plugin(Path::new(&launch.info.program_directory), &diagnostics));
        let plugin = project.filter(|_| !diagnostics.has_errors()).ok_or_else(|| diagnostics.render_errors())?.program;
        let schema = component_schema::emit(&plugin).to_string().into();
        Ok(Self { launch, version: component_schema::version(&plugin).to_owned(), schema })
    }
}

fn unsupported<T>() -> Reply<T> {
    Err(Status::unimplemented("a YAML plugin only provides components"))
}

#[tonic::async_trait]
impl ResourceProvider for ComponentProvider {
    type ListStream = Empty<Result<wire::ListResponse, Status>>;

    async fn handshake(&self, _: Request<wire::ProviderHandshakeRequest>) -> Reply<wire::ProviderHandshakeResponse> {
        reply(wire::ProviderHandshakeResponse {
            accept_secrets: true,
            accept_resources: true,
            accept_outputs: true,
            accepts_byte_string: true,
            ..Default::default()
        })
    }

    async fn configure(&self, _: Request<wire::ConfigureRequest>) -> Reply<wire::ConfigureResponse> {
        reply(wire::ConfigureResponse {
            accept_secrets: true,
            accept_resources: true,
            accept_outputs: true,
            supports_preview: true,
            ..Default::default()
        })
    }

    async fn get_plugin_info(&self, _: Request<()>) -> Reply<wire::PluginInfo> {
        reply(wire::PluginInfo { version: self.version.clone() })
    }

    async fn get_schema(&self, _: Request<wire::GetSchemaRequest>) -> Reply<wire::GetSchemaResponse> {
        reply(wire::GetSchemaResponse { schema: self.schema.clone() })
    }

    async fn construct(&self, request: Request<wire::ConstructRequest>) -> Reply<wire::ConstructResponse> {
        let launch = self.launch.clone();
        reply(worker::run(async move || session::construct(launch, request.into_inner()).await).await??)
    }

    async fn cancel(&self, _: Request<()>) -> Reply<()> {
        reply(())
    }

    async fn attach(&self, _: Request<wire::PluginAttach>) -> Reply<()> {
        unsupported()
    }

    async fn parameterize(&self, _: Request<wire::ParameterizeRequest>) -> Reply<wire::ParameterizeResponse> {
        unsupported()
    }

    async fn check_config(&self, _: Request<wire::CheckRequest>) -> Reply<wire::CheckResponse> {
        unsupported()
    }

    async fn diff_config(&self, _: Request<wire::DiffRequest>) -> Reply<wire::DiffResponse> {
        unsupported()
    }

    async fn invoke(&self, _: Request<wire::InvokeRequest>) -> Reply<wire::InvokeResponse> {
        unsupported()
    }

    async fn call(&self, _: Request<wire::CallRequest>) -> Reply<wire::CallResponse> {
        unsupported()
    }

    async fn check(&self, _: Request<wire::CheckRequest>) -> Reply<wire::CheckResponse> {
        unsupported()
    }

    async fn diff(&self, _: Request<wire::DiffRequest>) -> Reply<wire::DiffResponse> {
        unsupported()
    }

    async fn create(&self, _: Request<wire::CreateRequest>) -> Reply<wire::CreateResponse> {
        unsupported()
    }

    async fn read(&self, _: Request<wire::ReadRequest>) -> Reply<wire::ReadResponse> {
        unsupported()
    }

    async fn list(&self, _: Request<wire::ListRequest>) -> Reply<Self::ListStream> {
        unsupported()
    }

    async fn update(&self, _: Request<wire::UpdateRequest>) -> Reply<wire::UpdateResponse> {
        unsupported()
    }

    async fn delete(&self, _: Request<wire::DeleteRequest>) -> Reply<()> {
        unsupported()
    }

    async fn get_mapping(&self, _: Request<wire::GetMappingRequest>) -> Reply<wire::GetMappingResponse> {
        unsupported()
    }

    async fn get_mappings(&self, _: Request<wire::GetMappingsRequest>) -> Reply<wire::GetMappingsResponse> {
        unsupported()
    }
}
