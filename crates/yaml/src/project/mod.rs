//! Loads programs and component plugins from disk.

pub(crate) mod compiler;
mod components;
pub(crate) mod convert;
mod declarations;
pub(crate) mod files;
mod includes;
pub(crate) mod plugins;

use std::collections::HashSet;
use std::path::Path;

use compiler::Compiler;
use files::{list_directory, read_source};

use crate::ast::{Accessor, Body, Component, Name, Program};
use crate::diagnostic::{Diagnostics, Result, error, warning};
use crate::packages::descriptor::Descriptor;
use crate::parse::parse;

/// The first of these files that exists is the program.
const PROGRAM_FILES: [&str; 5] = ["Main.json", "Main.yaml", "Pulumi.yaml", "Pulumi.yml", "Pulumi.json"];

const PLUGIN_FILE: &str = "PulumiPlugin.yaml";

pub(crate) struct Project {
    pub program: Program,
    /// The packages that have a declaration file.
    pub packages: Vec<Descriptor>,
}

impl Project {
    /// Loads whichever `directory` contains, a program or a plugin.
    pub fn load(directory: &Path, compiler: Option<&Compiler>, diagnostics: &Diagnostics) -> Result<Self> {
        match program_file(directory).is_err() && directory.join(PLUGIN_FILE).exists() {
            true => Self::load_plugin(directory, diagnostics),
            false => Self::load_program(directory, compiler, diagnostics),
        }
    }

    pub fn load_program(directory: &Path, compiler: Option<&Compiler>, diagnostics: &Diagnostics) -> Result<Self> {
        let source = match compiler {
            Some(compiler) => compiler.run(directory, diagnostics)?,
            None => read_source(directory, Path::new(program_file(directory)?), diagnostics)?,
        };
        let mut program = parse(&source, diagnostics)?;
        includes::expand(&mut program, directory, compiler.is_none().then(|| Path::new(&source.name)), diagnostics);
        if let Some(name) = &program.namespace {
            diagnostics.report(error(name.span, "`namespace` is only allowed in plugins").help("remove it"));
        }
        diagnostics.recover(require_unique_names(&program.components));
        components::link(&mut program, diagnostics);
        Ok(Self { program, packages: declarations::find(directory, diagnostics)? })
    }

    /// Merges the `.yaml` files that are directly in `directory`.
    pub fn load_plugin(directory: &Path, diagnostics: &Diagnostics) -> Result<Self> {
        let mut program = Program::default();
        for path in list_directory(directory)?.iter().filter(|path| files::is_yaml(path)) {
            let source = read_source(directory, path, diagnostics)?;
            // Other files, such as a linter's settings or a manifest with several documents, are not held to our rules.
            let is_code = source.name == PLUGIN_FILE || source.text.to_ascii_lowercase().contains("components");
            let discarded = Diagnostics::default();
            merge(&mut program, parse(&source, if is_code { diagnostics } else { &discarded })?)?;
        }
        if program.name.is_none() {
            return Err(error(None, "the plugin has no `name`").help("add it to PulumiPlugin.yaml"));
        }
        require_unique_names(&program.components)?;
        program.components.iter().for_each(|component| warn_about_directories(&component.body, diagnostics));
        Ok(Self { program, packages: declarations::find(directory, diagnostics)? })
    }
}

fn require_unique_names(components: &[Component]) -> Result<()> {
    let mut names = HashSet::new();
    match components.iter().map(|it| &it.name).find(|name| !names.insert(&name.text)) {
        Some(name) => Err(error(name.span, format!("component `{}` is defined twice", name.text)).help("rename one")),
        None => Ok(()),
    }
}

fn warn_about_directories(component: &Body, diagnostics: &Diagnostics) {
    for declaration in &component.declarations {
        declaration.walk(&mut |expr| {
            let builtin = expr.accesses().into_iter().filter(|access| access.root.text == "pulumi");
            for step in builtin.filter_map(|access| access.steps.first()) {
                let reference_value = match &step.accessor {
                    Accessor::Key(key) if key == "cwd" => "the directory of the using program",
                    Accessor::Key(key) if key == "rootDirectory" => "empty",
                    _ => continue,
                };
                let message =
                    format!("this is the component's directory; in the reference host, it is {reference_value}");
                diagnostics
                    .report(warning(step.span, message).help("pass the path as an input to get the same in both"));
            }
        });
    }
}

fn program_file(directory: &Path) -> Result<&'static str> {
    PROGRAM_FILES.into_iter().find(|name| directory.join(name).exists()).ok_or_else(|| {
        error(None, format!("no program in {}", directory.display()))
            .help(format!("expected one of {}", PROGRAM_FILES.join(", ")))
    })
}

fn merge(plugin: &mut Program, file: Program) -> Result<()> {
    if let Some(declaration) = file.body.declarations.first() {
        return Err(
            error(declaration.name.span, "a plugin can only declare components").help("move this into a component")
        );
    }
    if let Some(path) = file.includes.first() {
        return Err(error(path.span, "a plugin cannot include files").help("move the file into the plugin's directory"));
    }
    plugin.components.extend(file.components);
    merge_field(&mut plugin.name, file.name)?;
    merge_field(&mut plugin.description, file.description)?;
    merge_field(&mut plugin.namespace, file.namespace)?;
    merge_field(&mut plugin.version, file.version)
}

fn merge_field(field: &mut Option<Name>, new: Option<Name>) -> Result<()> {
    let Some(new) = new else { return Ok(()) };
    let first = field.get_or_insert_with(|| new.clone());
    if first.text != new.text {
        return Err(
            error(new.span, format!("another file of the plugin sets this to `{}`", first.text)).help("set it once")
        );
    }
    Ok(())
}
