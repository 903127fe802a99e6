//! The client behind the `compile`, `plan`, `apply` and `destroy` commands.

use anyhow::{Context as _, Result, anyhow, ensure};
use protocol::ubx as pb;
use protocol::ubx::ubx_plugin_client::UbxPluginClient;
use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Request, Response, header};
use tonic::transport::{self, Endpoint};
use tonic::{Code, Status};
use tower::ServiceExt as _;
use tower::util::BoxService;

use super::{ProtoPackage, redirect};
use crate::engine::Action;
use crate::operations::{Deployment, Source};
use crate::report::progress::Event;

pub(crate) struct Client(UbxPluginClient<BoxService<Request<Body>, Response<Body>, transport::Error>>);

impl Client {
    pub(crate) async fn connect(address: &str, package: &ProtoPackage, token: Option<&str>) -> Result<Self> {
        let url = if address.starts_with("unix:") { address.to_owned() } else { format!("http://{address}") };
        let channel = async { Endpoint::from_shared(url)?.connect().await }.await;
        let hint = "use the address that `ubx-pulumi serve` printed";
        let channel = channel.ok().with_context(|| format!("cannot connect to {address}; {hint}"))?;
        let mut authorization = token.map(|token| HeaderValue::try_from(format!("Bearer {token}"))).transpose()?;
        authorization.iter_mut().for_each(|value| value.set_sensitive(true));
        let service = package.service_name();
        let channel = channel
            .map_request(move |mut request: Request<Body>| {
                request.headers_mut().extend(authorization.clone().map(|value| (header::AUTHORIZATION, value)));
                redirect(request, &service)
            })
            .boxed();
        Ok(Self(UbxPluginClient::new(channel).max_decoding_message_size(protocol::MAX_MESSAGE_BYTES)))
    }

    /// Returns the artifact URI.
    pub(crate) async fn compile(&mut self, source: Source) -> Result<String> {
        let Source { stack_dir, meta, ir_json, ir_schema_version } = source;
        let request =
            pb::CompileRequest { stack_dir, meta: meta.into_wire(), ir_json: ir_json.into(), ir_schema_version };
        let response = self.0.compile(request).await.map_err(call_error)?.into_inner();
        ensure!(response.error.is_empty(), response.error);
        Ok(response.artifact_uri)
    }

    /// Returns the summary.
    pub(crate) async fn plan(&mut self, source: Source, targets: Vec<String>) -> Result<String> {
        let Source { stack_dir, meta, ir_json, ir_schema_version } = source;
        let request =
            pb::PlanRequest { stack_dir, meta: meta.into_wire(), ir_json: ir_json.into(), ir_schema_version, targets };
        let response = self.0.plan(request).await.map_err(call_error)?.into_inner();
        ensure!(response.error.is_empty(), response.error);
        Ok(response.summary)
    }

    /// Passes each event to `show`. The protocol does not require a summary; an unsuccessful one is an error.
    pub(crate) async fn deploy(&mut self, request: Deployment, mut show: impl FnMut(&Event)) -> Result<()> {
        let Deployment { action, artifact_uri, meta, targets } = request;
        let response = match action == Action::Destroy {
            true => self.0.destroy(pb::DestroyRequest { artifact_uri, meta: meta.into_wire() }).await,
            false => self.0.apply(pb::ApplyRequest { artifact_uri, meta: meta.into_wire(), targets }).await,
        };
        let mut stream = response.map_err(call_error)?.into_inner();
        let mut result = Ok(());
        while let Some(message) = stream.message().await.map_err(call_error)? {
            if let Some(Event::Summary { success: false, error, .. }) = Event::from_wire(message).inspect(&mut show) {
                result = Err(anyhow!(error));
            }
        }
        result
    }
}

fn call_error(status: Status) -> anyhow::Error {
    match status.code() {
        Code::Unimplemented => anyhow!("the server has no such service; use the same --proto-package as the server"),
        Code::Unauthenticated => {
            anyhow!("the token is missing or incorrect; set UBX_TOKEN or --token-file to the server's")
        }
        Code::PermissionDenied => anyhow!("{}", status.message()),
        Code::Unknown | Code::Unavailable | Code::Cancelled => anyhow!(
            "lost the connection to the server ({}); if the server has stopped, start it again with the same store and \
             repeat the command",
            status.message()
        ),
        code => anyhow!("the call failed ({code:?}): {}; check that the server is running", status.message()),
    }
}
