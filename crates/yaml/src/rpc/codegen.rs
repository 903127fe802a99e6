//! The RPCs that generate code and package declarations.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

use package_schema::Package;
use protocol::pulumirpc as wire;
use tonic::Status;

use super::connection::show;
use super::schemas::Loader;
use crate::diagnostic::Diagnostics;
use crate::packages::descriptor::emit_declaration;
use crate::pcl::PROGRAM_FILE;
use crate::project::convert::{Conversion, generate_fragment};
use crate::project::files::list_directory;

/// A status travels percent-encoded in a header, and clients limit headers to as little as 8 KiB.
const MAX_STATUS_BYTES: usize = 2000;

pub(super) async fn generate_project(
    request: &wire::GenerateProjectRequest,
    engine_address: &str,
) -> Result<(), Status> {
    // The order of a protobuf map is random.
    let declarations = BTreeMap::from_iter(&request.local_dependencies);
    let conversion = Conversion {
        source_directory: Path::new(&request.source_directory),
        target_directory: Path::new(&request.target_directory),
        project: &request.project,
        declarations: declarations.into_values().map(Path::new).collect(),
        strict: request.strict,
    };
    let loader = Loader { address: &request.loader_target, project: Some(conversion.source_directory) };
    let diagnostics = Diagnostics::default();
    diagnostics.recover(conversion.run(&loader, &diagnostics));
    conclude(&diagnostics, engine_address).await
}

pub(super) async fn generate_program(
    request: &wire::GenerateProgramRequest,
    engine_address: &str,
) -> Result<wire::GenerateProgramResponse, Status> {
    let diagnostics = Diagnostics::default();
    let program = generate_fragment(&request.source, &diagnostics);
    conclude(&diagnostics, engine_address).await?;
    let source = program.map(|program| (PROGRAM_FILE.to_owned(), program.into())).into_iter().collect();
    Ok(wire::GenerateProgramResponse { diagnostics: Vec::new(), source })
}

/// Fails the call if there are errors, with them as its status if they fit. Otherwise logs the diagnostics.
///
/// The response's own diagnostics are not used: `pulumi import` drops them all, and `pulumi convert` drops warnings
/// and presents errors as a bug in the CLI.
async fn conclude(diagnostics: &Diagnostics, engine_address: &str) -> Result<(), Status> {
    if diagnostics.has_errors() {
        let mut message = diagnostics.render_errors();
        if message.len() > MAX_STATUS_BYTES {
            show(diagnostics, engine_address).await;
            message = "the errors above prevent the conversion to YAML".to_owned();
        }
        return Err(Status::invalid_argument(message));
    }
    show(diagnostics, engine_address).await;
    Ok(())
}

/// Writes the package declaration, which is the whole SDK of a YAML program.
pub(super) fn generate_package(request: wire::GeneratePackageRequest) -> Result<(), Status> {
    if !request.extra_files.is_empty() {
        return Err(Status::invalid_argument("a YAML package cannot have overlay files"));
    }
    let package = Package::parse(request.schema).map_err(|cause| Status::invalid_argument(cause.to_string()))?;
    let (name, content) = emit_declaration(&package.header).map_err(Status::invalid_argument)?;
    create_file(&Path::new(&request.directory).join(name), |path| fs::write(path, content))
}

pub(super) fn pack(request: &wire::PackRequest) -> Result<wire::PackResponse, Status> {
    let files =
        list_directory(Path::new(&request.package_directory)).map_err(|cause| Status::not_found(cause.message))?;
    let [file] = files.as_slice() else {
        let message = format!("expected one package declaration in {}, found {files:?}", request.package_directory);
        return Err(Status::invalid_argument(message));
    };
    let artifact = Path::new(&request.destination_directory).join(file.file_name().unwrap_or_default());
    create_file(&artifact, |path| fs::write(path, fs::read(file)?))?;
    Ok(wire::PackResponse { artifact_path: artifact.display().to_string() })
}

fn create_file(path: &Path, write: impl FnOnce(&Path) -> io::Result<()>) -> Result<(), Status> {
    let written = path.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| write(path));
    written.map_err(|cause| Status::unknown(format!("failed to write {}: {cause}", path.display())))
}
