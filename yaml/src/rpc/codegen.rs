//! The RPCs that generate code and package declarations.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

use package_schema::Package;
use protocol::pulumirpc as wire;
use protocol::pulumirpc::generate_program_response::Diagnostic;
use protocol::pulumirpc::generate_program_response::diagnostic::Severity;
use tonic::Status;

use crate::diagnostic::Diagnostics;
use crate::packages::descriptor::emit_declaration;
use crate::pcl;
use crate::project::files::list_directory;
use crate::syntax::writer::Yaml;

pub(super) fn generate_program(request: &wire::GenerateProgramRequest) -> wire::GenerateProgramResponse {
    let diagnostics = Diagnostics::default();
    let sources =
        BTreeMap::from_iter(&request.source).into_iter().map(|(name, text)| diagnostics.add_source(name, text));
    let resources = sources.filter_map(|source| diagnostics.recover(pcl::translate(&source))).flatten().collect();
    let mut response = wire::GenerateProgramResponse::default();
    if diagnostics.has_errors() {
        response
            .diagnostics
            .push(Diagnostic { severity: Severity::Error.into(), summary: diagnostics.render_errors() });
    } else {
        let program = Yaml::Mapping(vec![("resources".to_owned(), Yaml::Mapping(resources))]);
        response.source.insert("Main.yaml".to_owned(), program.to_document().into());
    }
    response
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
