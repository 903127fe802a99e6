//! One execution of a program or component: load, check, register the root, evaluate, register the outputs.
//!
//! `syntax`, `parse`, `graph` and `check` all run before any error is shown, and nothing is registered if there is one.
//! A run succeeds only if every declaration produced a value, because the engine deletes whatever a successful run did
//! not register.

use std::collections::BTreeMap;
use std::path::Path;

use protocol::channel::Channel;
use protocol::pulumirpc as wire;
use tonic::Status;
use value::{Map, Urn, Value};

use super::connection::{channel, show};
use super::messages;
use super::monitor::GrpcMonitor;
use super::schemas::Loader;
use crate::ast::{Body, DeclarationKind};
use crate::config::{Inputs, RawConfig};
use crate::diagnostic::{Diagnostics, error};
use crate::eval::effects::{Failure, Monitor as _, Outcome};
use crate::eval::inputs::{Tracking, lower_properties};
use crate::eval::{self, Context, Deployment, Root};
use crate::graph::Graph;
use crate::packages::Packages;
use crate::project::Project;
use crate::project::compiler::Compiler;
use crate::project::files::ProjectFiles;
use crate::settings::Settings;
use crate::{check, component_schema};

const STACK_TYPE: &str = "pulumi:pulumi:Stack";

/// The location of a program or plugin and of the engine that runs it.
#[derive(Clone)]
pub(super) struct Launch {
    pub info: wire::ProgramInfo,
    pub engine_address: String,
    pub loader_address: String,
    pub settings: Settings,
}

impl Launch {
    fn session(
        self,
        monitor_address: &str,
        [organization, project, stack]: [&str; 3],
        preview: bool,
    ) -> Result<Session, Status> {
        let deployment = Deployment {
            organization: organization.to_owned(),
            project: project.to_owned(),
            stack: stack.to_owned(),
            root_directory: self.info.root_directory,
            program_directory: self.info.program_directory,
            preview,
            settings: self.settings,
        };
        Ok(Session {
            deployment,
            monitor: channel(monitor_address)?,
            engine_address: self.engine_address,
            loader_address: self.loader_address,
            diagnostics: Diagnostics::default(),
        })
    }
}

/// Runs a program. Its failure sets `bail`, because the engine deletes whatever a successful run did not register.
pub(super) async fn run(launch: Launch, request: wire::RunRequest) -> Result<wire::RunResponse, Status> {
    let environment = vec![
        ("PULUMI_ORGANIZATION", request.organization.clone()),
        ("PULUMI_PROJECT", request.project.clone()),
        ("PULUMI_STACK", request.stack.clone()),
        ("PULUMI_ROOT_DIRECTORY", launch.info.root_directory.clone()),
        ("PULUMI_CONFIG", serde_json::json!(request.config).to_string()),
    ];
    let compiler = compiler(&launch.info)?.map(|compiler| Compiler { environment, ..compiler });
    let names = [&*request.organization, &request.project, &request.stack];
    let session = launch.session(&request.monitor_address, names, request.dry_run)?;
    let outcome = session.program(&request, compiler.as_ref()).await;
    Ok(wire::RunResponse { error: String::new(), bail: session.finish(outcome).await.is_none() })
}

pub(super) async fn construct(
    launch: Launch,
    request: wire::ConstructRequest,
) -> Result<wire::ConstructResponse, Status> {
    let names = [&*request.organization, &request.project, &request.stack];
    let session = launch.session(&request.monitor_endpoint, names, request.dry_run)?;
    let mut inputs = messages::decode(request.inputs.as_ref())?;
    messages::add_dependencies(&mut inputs, &request.input_dependencies);
    let tracking = if request.accepts_output_values { Tracking::PerValue } else { Tracking::PerProperty };
    let failed = Status::unknown(format!("component `{}` has errors", request.name));
    let outcome = session.component(request, inputs).await;
    let (urn, outputs) = session.finish(outcome).await.ok_or(failed)?;
    let state = lower_properties(&outputs, tracking);
    let dependencies =
        |(key, urns)| (key, wire::construct_response::PropertyDependencies { urns: Vec::from_iter(urns) });
    let state_dependencies = state.dependencies.into_iter().map(dependencies).collect();
    Ok(wire::ConstructResponse { urn, state: messages::encode(&state.values), state_dependencies })
}

pub(super) fn compiler(info: &wire::ProgramInfo) -> Result<Option<Compiler>, Status> {
    match messages::decode(info.options.as_ref())?.remove("compiler") {
        None => Ok(None),
        Some(Value::String(command)) => {
            Ok((!command.is_empty()).then_some(Compiler { command, environment: Vec::new() }))
        }
        Some(_) => Err(Status::invalid_argument("`runtime.options.compiler` in Pulumi.yaml must be a string")),
    }
}

struct Session {
    deployment: Deployment,
    monitor: Channel,
    engine_address: String,
    loader_address: String,
    diagnostics: Diagnostics,
}

/// The URN and outputs of a stack or component.
type Completed = (String, Map);

impl Session {
    async fn program(&self, request: &wire::RunRequest, compiler: Option<&Compiler>) -> Outcome<Completed> {
        let project =
            Project::load_program(Path::new(&self.deployment.program_directory), compiler, &self.diagnostics)?;
        let raw =
            |key, text: &str| RawConfig { text: text.to_owned(), secret: request.config_secret_keys.contains(key) };
        let config = request.config.iter().map(|(key, text)| (key.clone(), raw(key, text))).collect();
        let body = &project.program.body;
        let settings = self.deployment.settings;
        let inputs = Inputs::from_stack(&request.project, &request.stack, &config, body, settings, &self.diagnostics);
        let name = format!("{}-{}", request.project, request.stack);
        let stack = wire::RegisterResourceRequest { r#type: STACK_TYPE.to_owned(), name, ..Default::default() };
        self.execute(&project, body, &inputs, stack).await
    }

    async fn component(&self, request: wire::ConstructRequest, mut inputs: Map) -> Outcome<Completed> {
        let project = Project::load_plugin(Path::new(&self.deployment.program_directory), &self.diagnostics)?;
        let plugin = &project.program;
        // The package name in the token can differ from the plugin's, for example for a plugin from Git.
        let name = request.r#type.rsplit(':').next().unwrap_or_default();
        let component = plugin.components.iter().find(|component| component.name.text == name).ok_or_else(|| {
            let tokens: Vec<_> = plugin.components.iter().map(|it| component_schema::token(plugin, it)).collect();
            error(None, format!("unknown component `{}`", request.r#type))
                .suggest(&request.r#type, tokens.iter().map(String::as_str))
        })?;
        let declared = component.body.declarations.iter().filter(|it| matches!(it.kind, DeclarationKind::Config(_)));
        let values = declared.filter_map(|declaration| inputs.remove_entry(&declaration.name.text)).collect();
        let inputs = Inputs { project: request.project.clone(), values, ..Inputs::default() };
        self.execute(&project, &component.body, &inputs, messages::component_registration(request)).await
    }

    async fn execute(
        &self,
        project: &Project,
        body: &Body,
        inputs: &Inputs,
        root: wire::RegisterResourceRequest,
    ) -> Outcome<Completed> {
        let Self { deployment, engine_address, diagnostics, .. } = self;
        let (is_component, providers) = (root.r#type != STACK_TYPE, BTreeMap::from_iter(root.providers.clone()));
        let loader = Loader {
            address: &self.loader_address,
            project: (!is_component).then_some(Path::new(&deployment.root_directory)),
        };

        let graph = &Graph::build(body, inputs, diagnostics);
        let components = &project.program.local_components;
        let packages =
            &Packages::new(&loader, &project.packages).with_local(&component_schema::emit_local(components))?;
        check::check(graph, packages, deployment.settings, diagnostics);
        for component in components {
            let inputs = Inputs::default();
            check::check(
                &Graph::build(&component.body, &inputs, diagnostics),
                packages,
                deployment.settings,
                diagnostics,
            );
        }

        show(diagnostics, engine_address).await;
        if diagnostics.has_errors() {
            return Err(Failure::Reported);
        }

        let monitor = &GrpcMonitor {
            channel: self.monitor.clone(),
            engine_address,
            deployment,
            diagnostics,
            stopping: false.into(),
        };
        let urn = monitor.register_resource(root, None).await?.urn;
        let root = &Root {
            urn: Urn::parse(&urn).map_err(|cause| error(None, cause.to_string()))?,
            is_component,
            is_local: false,
            providers,
        };

        // The engine starts the host in the directory of the program, also when it serves a plugin.
        let files = &ProjectFiles { deployment, consumer: is_component.then(|| ".".into()), diagnostics };
        let outputs =
            eval::evaluate(Context { graph, components, packages, deployment, root, monitor, files, diagnostics })
                .await?;
        monitor.register_outputs(&urn, &outputs).await?;
        Ok((urn, outputs))
    }

    async fn finish(&self, outcome: Outcome<Completed>) -> Option<Completed> {
        let completed = outcome.map_err(|failure| failure.report(&self.diagnostics)).ok();
        show(&self.diagnostics, &self.engine_address).await;
        completed
    }
}
