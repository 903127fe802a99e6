//! The `pulumirpc.Converter` service, which `pulumi convert` and `pulumi import` call.

mod arguments;
mod diagnostics;
mod engine;
mod import_file;

use std::path::Path;
use std::process::ExitCode;

use protocol::codec::{self, EncodeOptions};
use tonic::{Request, Response, Status};

use self::arguments::{ConvertArguments, ImportArguments};
use self::wire::converter_server::{Converter, ConverterServer};
use crate::adopt::{self, Import, Imports};
use crate::conversion::{self, output, worker};
use crate::diagnostic::Diagnostics;
use crate::{discover, stack_config};

#[allow(clippy::all, reason = "generated code; the comments are in the proto file")]
mod wire {
    tonic::include_proto!("pulumirpc");
}

/// Files that Pulumi's generators overwrite without asking. A request does not name the target language.
const GENERATED_FILES: [&str; 13] = [
    ".gitignore",
    "Main.yaml",
    "Program.cs",
    "__main__.py",
    "go.mod",
    "index.ts",
    "main.go",
    "package.json",
    "pom.xml",
    "pyproject.toml",
    "requirements.txt",
    "src/main/java/generated_program/App.java",
    "tsconfig.json",
];

struct Service;

/// Serves until the CLI interrupts the process. `arguments` are the engine's logging flags.
pub(crate) fn serve(program: &str, arguments: Vec<String>) -> ExitCode {
    protocol::plugin::main_with_arguments(program, arguments, |_| {
        ConverterServer::new(Service).max_encoding_message_size(protocol::MAX_MESSAGE_BYTES)
    })
}

#[tonic::async_trait]
impl Converter for Service {
    async fn convert_program(
        &self,
        request: Request<wire::ConvertProgramRequest>,
    ) -> Result<Response<wire::ConvertProgramResponse>, Status> {
        let request = request.into_inner();
        let arguments = arguments::parse(&request.args)?;
        let (_, diagnostics) =
            run(async move |diagnostics| write_project(&request, arguments, diagnostics).await).await?;
        Ok(Response::new(wire::ConvertProgramResponse { diagnostics }))
    }

    async fn convert_state(
        &self,
        request: Request<wire::ConvertStateRequest>,
    ) -> Result<Response<wire::ConvertStateResponse>, Status> {
        let request = request.into_inner();
        let ImportArguments { stack, discover, new_stack, config_stack, region, profile, filters } =
            arguments::parse(&request.args)?;

        let (imports, diagnostics) = run(async move |diagnostics| {
            diagnostics.check(filters.require(discover))?;
            diagnostics.check(engine::require_supplied_state(&request))?;
            let Imports { resources, config } = match stack {
                Some(stack) => adopt::imports(&adopt::Request { stack, region, profile }, diagnostics).await?,
                None if new_stack => return diagnostics.check(discover::guards_only()),
                None => {
                    let request = discover::Request { filters, region, profile };
                    discover::imports(&request, config_stack.as_deref(), diagnostics).await?
                }
            };
            if diagnostics.has_errors() {
                return None;
            }

            import_file::keep_out_of_git(&resources, diagnostics);
            stack_config::store(config_stack.as_deref(), &config, &|line| output::print(&line), diagnostics);
            Some(resources)
        })
        .await?;

        let resources = imports.into_iter().flatten().map(to_wire).collect();
        Ok(Response::new(wire::ConvertStateResponse { resources, diagnostics }))
    }
}

async fn run<T: Send + 'static>(
    work: impl AsyncFnOnce(&mut Diagnostics) -> Option<T> + Send + 'static,
) -> Result<(Option<T>, Vec<wire::Diagnostic>), Status> {
    let outcome = tokio::task::spawn_blocking(move || worker::run(work)).await;
    let (result, reported) = outcome.map_err(|cause| Status::internal(cause.to_string()))?;
    Ok((result, diagnostics::deliver(reported)?))
}

async fn write_project(
    request: &wire::ConvertProgramRequest,
    arguments: ConvertArguments,
    diagnostics: &mut Diagnostics,
) -> Option<()> {
    let out = Some(Path::new(&request.generated_project_directory)).filter(|out| !out.as_os_str().is_empty());
    let project = conversion::convert(arguments.source, Path::new(&request.source_directory), out, diagnostics).await?;
    if let Some(out) = out.filter(|_| !arguments.force) {
        let files = project.keys().map(String::as_str).chain(GENERATED_FILES);
        let help = "choose a new directory with `--out DIR` before `--`, or add `--force` after it";
        diagnostics.check(output::reject_existing(out, files, help))?;
    }
    diagnostics.check(output::write(&project, Path::new(&request.target_directory)))
}

fn to_wire(import: Import) -> wire::ResourceImport {
    wire::ResourceImport {
        r#type: import.token,
        logical_name: import.name.clone(),
        name: import.name,
        is_component: import.id.is_none(),
        id: import.id.unwrap_or_default(),
        parent: import.parent.unwrap_or_default(),
        inputs: encode(&import.inputs),
        outputs: encode(&import.outputs),
    }
}

fn encode(properties: &value::Map) -> Option<Vec<u8>> {
    (!properties.is_empty()).then(|| codec::encode(properties, EncodeOptions::KEEP).to_vec())
}
