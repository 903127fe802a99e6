//! `pulumi-language-yaml check`.

use std::io::{self, IsTerminal as _, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use annotate_snippets::Renderer;

use super::local_schemas::LocalSchemas;
use crate::ast::Body;
use crate::check::{check, portable};
use crate::component_schema;
use crate::config::Inputs;
use crate::diagnostic::{Diagnostics, Result, Severity, error};
use crate::graph::Graph;
use crate::marks::UNKNOWN;
use crate::packages::Packages;
use crate::project::Project;
use crate::project::files::{list_directory, read_source};
use crate::settings::Settings;
use crate::syntax::{Node, reader};

const PROJECT_FILES: [&str; 3] = ["Pulumi.yaml", "Pulumi.yml", "Pulumi.json"];

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// The project or plugin directory
    #[arg(default_value = ".", value_name = "DIR")]
    directory: PathBuf,
    /// Use this package schema instead of the installed plugin's; can be repeated
    #[arg(long, value_name = "FILE")]
    schema: Vec<PathBuf>,
    /// Also fail on each extension that Pulumi's own YAML host does not support
    #[arg(long)]
    portable: bool,
    /// Print each diagnostic on one line, as FILE:LINE:COLUMN: MESSAGE
    #[arg(long)]
    short: bool,
    /// Also fail on warnings
    #[arg(long)]
    strict: bool,
}

pub(super) fn main(arguments: &Arguments, settings: Settings) -> ExitCode {
    let diagnostics = Diagnostics::default();
    diagnostics.recover(check_project(arguments, settings, &diagnostics));
    print(arguments, &diagnostics)
}

#[allow(clippy::disallowed_methods, reason = "the command line reads the environment")]
fn print(arguments: &Arguments, diagnostics: &Diagnostics) -> ExitCode {
    let use_color = io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    let renderer = if use_color { Renderer::styled() } else { Renderer::plain() }.short_message(arguments.short);
    let separator = if arguments.short { "" } else { "\n" };
    let mut all = diagnostics.take_unshown();
    if arguments.portable {
        all.extend(diagnostics.extensions());
    }
    for diagnostic in &all {
        let _ = writeln!(io::stderr(), "{}{separator}", diagnostics.render(diagnostic, &renderer));
    }
    ExitCode::from(u8::from(all.iter().any(|diagnostic| arguments.strict || diagnostic.severity == Severity::Error)))
}

fn check_project(arguments: &Arguments, settings: Settings, diagnostics: &Diagnostics) -> Result<()> {
    let root = &arguments.directory;
    let manifest = read_manifest(root, diagnostics)?;
    if let Some(compiler) = manifest.as_ref().and_then(|node| node.get("runtime")?.get("options")?.get("compiler")) {
        return Err(error(compiler.span, "`check` does not run compilers").help("use `pulumi preview`"));
    }
    let field = |key| manifest.as_ref().and_then(|node| node.get(key)?.string().ok());
    let mut directory = field("main").map_or_else(|| root.clone(), |main| root.join(main));
    if field("main").is_some() && directory.is_file() {
        directory.pop();
    }
    let project = Project::load(&directory, None, diagnostics)?;
    let schemas = LocalSchemas::new(root, manifest.as_ref(), &arguments.schema)?;
    let packages = Packages::new(&schemas, &project.packages)
        .with_local(&component_schema::emit_local(&project.program.local_components))?;
    let check_body = |body, inputs| {
        let graph = Graph::build(body, &inputs, diagnostics);
        check(&graph, &packages, settings, diagnostics);
        portable::record_extensions(&graph, diagnostics);
    };

    let mut config_files = stack_files(&root.join(field("stackConfigDir").unwrap_or_default()), diagnostics);
    config_files.extend(manifest.clone());
    let body = &project.program.body;
    check_body(body, assumed_config(field("name").unwrap_or_default(), &config_files, body));
    let components = project.program.components.iter().chain(&project.program.local_components);
    components.for_each(|component| check_body(&component.body, Inputs::default()));
    Ok(())
}

pub(super) fn read_manifest(root: &Path, diagnostics: &Diagnostics) -> Result<Option<Node>> {
    let manifest = PROJECT_FILES.into_iter().map(|name| root.join(name)).find(|path| path.exists());
    manifest.map(|path| read_data(root, &path, diagnostics)).transpose()
}

/// Reads a project or stack file. Its warnings are dropped, because it may be read again as the program.
fn read_data(directory: &Path, path: &Path, diagnostics: &Diagnostics) -> Result<Node> {
    reader::read(&*read_source(directory, path, diagnostics)?, &Diagnostics::default())
}

fn stack_files(directory: &Path, diagnostics: &Diagnostics) -> Vec<Node> {
    let is_stack_file =
        |path: &PathBuf| path.file_stem().is_some_and(|stem| stem.to_string_lossy().starts_with("Pulumi."));
    let paths = list_directory(directory).unwrap_or_default().into_iter().filter(is_stack_file);
    paths.filter_map(|path| read_data(directory, &path, diagnostics).ok()).collect()
}

/// Assumes a value for each key that some config file sets, and for each reference with a namespace.
fn assumed_config(project: &str, config_files: &[Node], body: &Body) -> Inputs {
    let entries = config_files.iter().filter_map(|file| file.get("config")?.entries().ok()).flatten();
    let mut keys: Vec<&str> = entries.map(|entry| &*entry.key).collect();
    for declaration in &body.declarations {
        declaration.walk(&mut |expr| {
            keys.extend(
                expr.accesses().into_iter().map(|access| access.root.text.as_str()).filter(|name| name.contains(':')),
            );
        });
    }
    let mut inputs = Inputs { project: project.to_owned(), ..Inputs::default() };
    inputs.values = keys.into_iter().map(|key| (inputs.local_name(key).to_owned(), UNKNOWN)).collect();
    inputs
}
