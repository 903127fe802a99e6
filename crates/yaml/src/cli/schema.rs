//! `pulumi-language-yaml schema`.

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use annotate_snippets::Renderer;
use package_schema::Compactor;
use serde_json::Value as Json;

use super::check::read_manifest;
use super::local_schemas::LocalSchemas;
use crate::ast::Pin;
use crate::diagnostic::{Diagnostics, Result, error};
use crate::editor_schema::{Selection, program_schema};
use crate::packages::descriptor::Descriptor;
use crate::project::Project;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// The services whose properties are described, such as `aws-native:s3`; `aws-native` selects all of them
    #[arg(value_name = "PACKAGE[:MODULE]")]
    services: Vec<String>,
    /// Use this package schema instead of the installed plugin's; can be repeated
    #[arg(long, value_name = "FILE")]
    schema: Vec<PathBuf>,
}

pub(super) fn main(arguments: &Arguments) -> ExitCode {
    let diagnostics = Diagnostics::default();
    let print = |schema: Json| {
        writeln!(io::stdout(), "{schema}").map_err(|cause| error(None, format!("failed to write the schema: {cause}")))
    };
    let Err(failure) = build(arguments, &diagnostics).and_then(print) else { return ExitCode::SUCCESS };
    let _ = writeln!(io::stderr(), "{}", diagnostics.render(&failure, &Renderer::plain()));
    ExitCode::FAILURE
}

/// A project in the working directory selects the plugins, as it does for `check`. Its program may have errors.
fn build(arguments: &Arguments, diagnostics: &Diagnostics) -> Result<Json> {
    let root = Path::new(".");
    let manifest = read_manifest(root, diagnostics).ok().flatten();
    let schemas = LocalSchemas::new(root, manifest.as_ref(), &arguments.schema)?;
    let declared = Project::load(root, None, diagnostics).map(|project| project.packages).unwrap_or_default();

    let mut selections: BTreeMap<&str, Vec<Option<&str>>> = BTreeMap::new();
    for service in &arguments.services {
        let (package, module) = service.split_once(':').map_or((&**service, None), |(it, module)| (it, Some(module)));
        selections.entry(package).or_default().push(module);
    }

    let mut packages = Vec::new();
    for (name, modules) in selections {
        let descriptor = declared.iter().find(|it| it.name() == name).cloned();
        let descriptor = descriptor.unwrap_or_else(|| Descriptor::plain(name, Pin::default()));
        let schema = schemas
            .load(&descriptor, Compactor::new(true))
            .and_then(|json| serde_json::from_slice(&json).map_err(|cause| cause.to_string()))
            .map_err(|cause| {
                error(None, format!("failed to load package `{name}`: {cause}"))
                    .help("write `PACKAGE:MODULE`, such as `aws-native:s3`, and install the package's plugin")
            })?;
        packages.push(Selection { name, schema, modules: modules.into_iter().collect() });
    }
    program_schema(&packages)
}
