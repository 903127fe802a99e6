//! The `LanguageRuntime` service.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::ExitCode;

use futures_util::stream::{self, BoxStream, Empty};
use protocol::plugin::{self, Plugin};
use protocol::pulumirpc::language_runtime_server::{LanguageRuntime, LanguageRuntimeServer};
use protocol::{MAX_MESSAGE_BYTES, pulumirpc as wire};
use tokio::sync::Notify;
use tonic::{Request, Status};

use super::session::{self, Launch};
use super::{Reply, codegen, component, messages, reply, worker};
use crate::diagnostic::Diagnostics;
use crate::packages::descriptor::{self, Descriptor};
use crate::project::Project;
use crate::settings::Settings;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Serves the engine until it stops the process.
pub(crate) fn serve(program: &str, arguments: Vec<String>, settings: Settings) -> ExitCode {
    plugin::main_with_arguments(program, arguments, |plugin| {
        LanguageRuntimeServer::new(Host { plugin, settings, cancel: Notify::new() })
            .max_decoding_message_size(MAX_MESSAGE_BYTES)
    })
}

struct Host {
    plugin: Plugin,
    settings: Settings,
    /// Ends the runs in progress. Later runs are not affected, since an attached host serves many deployments.
    cancel: Notify,
}

impl Host {
    fn launch(&self, info: Option<wire::ProgramInfo>, loader_target: &str) -> Launch {
        let engine_address = self.plugin.engine.address().unwrap_or_default();
        let loader_address = if loader_target.is_empty() { &engine_address } else { loader_target }.to_owned();
        Launch { info: info.unwrap_or_default(), engine_address, loader_address, settings: self.settings }
    }
}

/// Fails only if the program or its package declarations cannot be loaded. `Run` reports the other errors, so they do
/// not block other commands.
async fn required_packages(info: Option<wire::ProgramInfo>) -> Result<BTreeSet<Descriptor>, Status> {
    let info = info.unwrap_or_default();
    worker::run(async move || {
        let diagnostics = Diagnostics::default();
        let project =
            Project::load(Path::new(&info.program_directory), session::compiler(&info)?.as_ref(), &diagnostics)
                .map_err(|cause| Status::invalid_argument(diagnostics.render_for_engine(&cause)))?;
        Ok(descriptor::required(&project.program, &project.packages))
    })
    .await?
}

#[tonic::async_trait]
impl LanguageRuntime for Host {
    type InstallDependenciesStream = Empty<Result<(), Status>>;
    type RunPluginStream = BoxStream<'static, Result<wire::RunPluginResponse, Status>>;

    async fn handshake(&self, request: Request<wire::LanguageHandshakeRequest>) -> Reply<()> {
        self.plugin.engine.attach(&request.get_ref().engine_address);
        reply(())
    }

    async fn get_plugin_info(&self, _: Request<()>) -> Reply<wire::PluginInfo> {
        reply(wire::PluginInfo { version: VERSION.to_owned() })
    }

    async fn about(&self, _: Request<()>) -> Reply<wire::AboutResponse> {
        reply(wire::AboutResponse {
            executable: std::env::current_exe()?.display().to_string(),
            version: VERSION.to_owned(),
        })
    }

    async fn get_required_packages(
        &self,
        request: Request<wire::GetRequiredPackagesRequest>,
    ) -> Reply<wire::GetRequiredPackagesResponse> {
        let packages =
            required_packages(request.into_inner().info).await?.into_iter().map(|package| wire::PackageDependency {
                kind: "resource".to_owned(),
                name: package.plugin,
                version: package.pin.version.unwrap_or_default(),
                server: package.pin.download_url.unwrap_or_default(),
                parameterization: package.parameterization.map(messages::parameterization),
                extension: package.extension.map(messages::parameterization),
            });
        reply(wire::GetRequiredPackagesResponse { packages: packages.collect() })
    }

    async fn get_program_dependencies(
        &self,
        request: Request<wire::GetProgramDependenciesRequest>,
    ) -> Reply<wire::GetProgramDependenciesResponse> {
        let dependencies =
            required_packages(request.into_inner().info).await?.into_iter().map(|package| wire::DependencyInfo {
                name: package.name().to_owned(),
                version: package.version().unwrap_or_default().to_owned(),
            });
        reply(wire::GetProgramDependenciesResponse { dependencies: dependencies.collect() })
    }

    async fn run(&self, request: Request<wire::RunRequest>) -> Reply<wire::RunResponse> {
        let mut request = request.into_inner();
        let launch = self.launch(request.info.take(), &request.loader_target);
        tokio::select! {
            response = worker::run(async move || session::run(launch, request).await) => return reply(response??),
            () = self.cancel.notified() => {}
            () = self.plugin.shutdown.cancelled() => {}
        }
        reply(wire::RunResponse { error: "the program was canceled".to_owned(), bail: true })
    }

    async fn cancel(&self, _: Request<()>) -> Reply<()> {
        self.cancel.notify_waiters();
        reply(())
    }

    async fn run_plugin(&self, request: Request<wire::RunPluginRequest>) -> Reply<Self::RunPluginStream> {
        let request = request.into_inner();
        let launch = self.launch(request.info, &request.loader_target);
        reply(component::serve(launch, self.plugin.shutdown.child_token()).await?)
    }

    async fn generate_program(
        &self,
        request: Request<wire::GenerateProgramRequest>,
    ) -> Reply<wire::GenerateProgramResponse> {
        let engine_address = self.plugin.engine.address().unwrap_or_default();
        reply(worker::run(async move || codegen::generate_program(request.get_ref(), &engine_address).await).await??)
    }

    async fn generate_project(&self, request: Request<wire::GenerateProjectRequest>) -> Reply<()> {
        let engine_address = self.plugin.engine.address().unwrap_or_default();
        reply(worker::run(async move || codegen::generate_project(request.get_ref(), &engine_address).await).await??)
    }

    async fn generate_package(&self, request: Request<wire::GeneratePackageRequest>) -> Reply<()> {
        codegen::generate_package(request.into_inner()).and_then(reply)
    }

    async fn pack(&self, request: Request<wire::PackRequest>) -> Reply<wire::PackResponse> {
        codegen::pack(request.get_ref()).and_then(reply)
    }

    // A YAML program has no toolchain, so the remaining steps of `pulumi new` and `pulumi install` have no work.

    async fn install_dependencies(&self, _: Request<()>) -> Reply<Self::InstallDependenciesStream> {
        reply(stream::empty())
    }

    async fn runtime_options_prompts(&self, _: Request<()>) -> Reply<()> {
        reply(())
    }

    async fn template(&self, _: Request<()>) -> Reply<()> {
        reply(())
    }

    async fn link(&self, _: Request<()>) -> Reply<()> {
        reply(())
    }
}
