//! The client of the engine's resource monitor.

use std::cell::Cell;
use std::path::Path;

use protocol::channel::Channel;
use protocol::pulumirpc::engine_client::EngineClient;
use protocol::pulumirpc::resource_monitor_client::ResourceMonitorClient;
use protocol::{MAX_MESSAGE_BYTES, pulumirpc as wire};
use tonic::{Code, Status};
use url::Url;
use value::Map;

use super::connection::channel;
use super::messages::{self, decode, encode};
use crate::diagnostic::{Diagnostics, Span, error};
use crate::eval::Deployment;
use crate::eval::effects::{
    Failure, InvokeRequest, Monitor, Outcome, Pending, Properties, ResourceRequest, ResourceResponse, Route,
};
use crate::eval::inputs::{Tracking, lower_properties};
use crate::marks::Marks;
use crate::packages::descriptor::Descriptor;

pub(super) struct GrpcMonitor<'a> {
    pub channel: Channel,
    pub engine_address: &'a str,
    pub deployment: &'a Deployment,
    pub diagnostics: &'a Diagnostics,
    /// Set once a step has failed or the connection is lost. Later connection errors are consequences of that.
    pub stopping: Cell<bool>,
}

impl GrpcMonitor<'_> {
    pub async fn register_resource(
        &self,
        request: wire::RegisterResourceRequest,
        span: Option<Span>,
    ) -> Outcome<ResourceResponse> {
        let failed = self.failure(span, "register the resource");
        self.require_features(&request).await.map_err(&failed)?;

        let request = wire::RegisterResourceRequest {
            accept_secrets: true,
            accept_resources: self.accepts_resources(),
            accepts_byte_string: true,
            alias_specs: true,
            supports_partial_values: true,
            supports_result_reporting: true,
            source_position: span.and_then(|span| self.position(span)),
            ..request
        };
        let response = self.client().register_resource(request).await.map_err(&failed)?.into_inner();
        self.require_success(response.result)?;

        let mut outputs = decode(response.object.as_ref()).map_err(&failed)?;
        messages::add_dependencies(&mut outputs, &response.property_dependencies);
        Ok(ResourceResponse { urn: response.urn, id: response.id, outputs, unknown: response.unknown })
    }

    fn client(&self) -> ResourceMonitorClient<Channel> {
        ResourceMonitorClient::new(self.channel.clone()).max_decoding_message_size(MAX_MESSAGE_BYTES)
    }

    fn accepts_resources(&self) -> bool {
        !self.deployment.settings.disable_resource_references
    }

    /// Rejects options that an older engine would silently ignore.
    async fn require_features(&self, request: &wire::RegisterResourceRequest) -> Result<(), Status> {
        let features = [
            ("replaceWith", !request.replace_with.is_empty()),
            ("replacementTrigger", request.replacement_trigger.is_some()),
        ];
        for (feature, _) in features.into_iter().filter(|(_, is_used)| *is_used) {
            let response =
                self.client().supports_feature(wire::SupportsFeatureRequest { id: feature.to_owned() }).await?;
            if !response.get_ref().has_support {
                return Err(Status::unimplemented(format!("the option `{feature}` needs a newer Pulumi CLI")));
            }
        }
        Ok(())
    }

    fn require_success(&self, result: i32) -> Outcome<()> {
        if result == i32::from(wire::StepResult::Success) {
            return Ok(());
        }
        self.stopping.set(true);
        Err(Failure::Reported)
    }

    fn failure(&self, span: Option<Span>, action: &str) -> impl Fn(Status) -> Failure {
        move |status| {
            let is_shutdown = is_shutdown(&status);
            let is_disconnected = status.code() == Code::Unavailable || std::error::Error::source(&status).is_some();
            let failed = error(span, format!("failed to {action}: {}", status.message().trim_end()));
            if !is_shutdown && !is_disconnected {
                Failure::Fatal(failed)
            } else if self.stopping.replace(true) || is_shutdown {
                Failure::Reported
            } else {
                Failure::Fatal(failed.help("the connection to the Pulumi engine was lost; run the command again"))
            }
        }
    }

    fn position(&self, span: Span) -> Option<wire::SourcePosition> {
        let source = self.diagnostics.source(span);
        let (line, column) = source.position(span.start);
        let uri = Url::from_file_path(Path::new(&self.deployment.program_directory).join(&source.name)).ok()?;
        Some(wire::SourcePosition { uri: uri.into(), line: line.try_into().ok()?, column: column.try_into().ok()? })
    }
}

/// Whether the engine ended a pending call after an error or a cancellation, which it reports itself.
fn is_shutdown(status: &Status) -> bool {
    // A call that waits for a default provider gets Go's bare error, behind the names of the engine's functions.
    // The whole message must match, because a provider's own error can end in the same way.
    let cause = status.message().trim_start_matches("Invoke: ").trim_start_matches("getProviderFromSource: ");
    let is_canceled = status.code() == Code::Cancelled && cause == "context canceled";
    is_canceled || status.message().contains("resource monitor shut down")
}

fn require_valid_arguments(failures: &[wire::CheckFailure]) -> Result<(), Status> {
    let reasons: Vec<_> = failures.iter().map(|it| format!("{} ({})", it.reason, it.property)).collect();
    if reasons.is_empty() { Ok(()) } else { Err(Status::invalid_argument(reasons.join("; "))) }
}

impl Monitor for GrpcMonitor<'_> {
    fn register_package<'a>(&'a self, descriptor: &'a Descriptor) -> Pending<'a, String> {
        let Descriptor { plugin, pin, extension, parameterization } = descriptor.clone();
        let request = wire::RegisterPackageRequest {
            name: plugin,
            version: pin.version.unwrap_or_default(),
            download_url: pin.download_url.unwrap_or_default(),
            parameterization: parameterization.map(messages::parameterization),
            extension: extension.map(messages::parameterization),
        };
        Box::pin(async {
            let action = format!("register package `{}`", descriptor.name());
            Ok(self.client().register_package(request).await.map_err(self.failure(None, &action))?.into_inner().r#ref)
        })
    }

    fn register(&self, request: ResourceRequest, span: Span) -> Pending<'_, ResourceResponse> {
        Box::pin(self.register_resource(messages::registration(request), Some(span)))
    }

    fn register_outputs(&self, urn: &str, outputs: &Map) -> Pending<'_, ()> {
        let outputs = encode(&lower_properties(outputs, Tracking::PerProperty).values);
        let request = wire::RegisterResourceOutputsRequest { urn: urn.to_owned(), outputs };
        Box::pin(async {
            let response = self.client().register_resource_outputs(request).await;
            response.map(drop).map_err(self.failure(None, "register the outputs"))
        })
    }

    fn read(&self, id: String, request: ResourceRequest, span: Span) -> Pending<'_, ResourceResponse> {
        let request = wire::ReadResourceRequest {
            accept_secrets: true,
            accept_resources: self.accepts_resources(),
            accepts_byte_string: true,
            source_position: self.position(span),
            ..messages::read(id.clone(), request)
        };

        Box::pin(async move {
            let failed = self.failure(Some(span), "read the resource");
            let response = self.client().read_resource(request).await.map_err(&failed)?.into_inner();
            self.require_success(response.result)?;
            let outputs = decode(response.properties.as_ref()).map_err(&failed)?;
            Ok(ResourceResponse { urn: response.urn, id, outputs, unknown: response.unknown })
        })
    }

    fn invoke(
        &self,
        InvokeRequest { route, arguments, depends_on }: InvokeRequest,
        span: Span,
    ) -> Pending<'_, Option<Map>> {
        let request = wire::ResourceInvokeRequest {
            tok: route.token,
            provider: route.provider.unwrap_or_default(),
            package_ref: route.package_ref.unwrap_or_default(),
            version: route.pin.version.unwrap_or_default(),
            plugin_download_url: route.pin.download_url.unwrap_or_default(),
            args: encode(&arguments),
            depends_on: depends_on.into_iter().collect(),
            accept_resources: self.accepts_resources(),
            accepts_byte_string: true,
        };

        Box::pin(async move {
            let failed = self.failure(Some(span), "call the function");
            let response = self.client().invoke(request).await.map_err(&failed)?.into_inner();
            require_valid_arguments(&response.failures).map_err(&failed)?;
            (!response.unknown).then(|| decode(response.r#return.as_ref()).map_err(&failed)).transpose()
        })
    }

    fn call(&self, route: Route, arguments: Properties, span: Span) -> Pending<'_, Map> {
        Box::pin(async move {
            let failed = self.failure(Some(span), "call the method");
            let response =
                self.client().call(messages::call_request(route, arguments)).await.map_err(&failed)?.into_inner();
            require_valid_arguments(&response.failures).map_err(&failed)?;
            let mut result = decode(response.r#return.as_ref()).map_err(&failed)?;
            for (key, dependencies) in response.return_dependencies {
                let marks = Marks { dependencies: dependencies.urns.into_iter().collect(), ..Marks::default() };
                result.entry(key).and_modify(|value| *value = marks.apply(std::mem::take(value)));
            }
            Ok(result)
        })
    }

    fn require_version<'a>(&'a self, range: &'a str, span: Span) -> Pending<'a, ()> {
        Box::pin(async move {
            let failed = self.failure(Some(span), "satisfy `requiredVersion`");
            let request = wire::RequirePulumiVersionRequest { pulumi_version_range: range.to_owned() };
            let mut engine = EngineClient::new(channel(self.engine_address).map_err(&failed)?);
            engine.require_pulumi_version(request).await.map(drop).map_err(&failed)
        })
    }
}
