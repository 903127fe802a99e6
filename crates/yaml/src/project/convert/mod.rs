//! Converts a directory of PCL into a YAML project. Nothing is written unless all of it converts.

mod verify;

use std::collections::HashMap;
use std::io::Write as _;
use std::path::{Component, Path, PathBuf};
use std::{fs, io};

use serde_json::Value as Json;
use verify::verify;

use super::files::{list_directory, read_source};
use crate::diagnostic::{Diagnostics, Result, Severity, error};
use crate::packages::descriptor::{Descriptor, MARKER, parse_declaration};
use crate::packages::{Packages, SchemaSource};
use crate::pcl::read::{File, InMemory, Reader, Tree};
use crate::pcl::schemas::Schemas;
use crate::pcl::{self, PROGRAM_FILE, ProjectContext, Request};
use crate::syntax::reader;
use crate::syntax::writer::{Document, Yaml};

const PROGRAM_SECTIONS: [&str; 6] = ["components", "configuration", "outputs", "pulumi", "resources", "variables"];

pub(crate) struct Conversion<'a> {
    pub source_directory: &'a Path,
    pub target_directory: &'a Path,
    /// The content of `Pulumi.yaml`, as JSON.
    pub project: &'a str,
    /// The package declarations to copy into the project.
    pub declarations: Vec<&'a Path>,
    pub strict: bool,
}

/// The paths, relative to the target directory, and the content of the files to write.
type Output = Vec<(PathBuf, String)>;

impl Conversion<'_> {
    /// Returns an error or reports errors, or else writes the project.
    pub fn run(&self, schemas: &dyn SchemaSource, diagnostics: &Diagnostics) -> Result<()> {
        let (project_file, main) = project_file(self.project)?;
        let tree = OnDisk { root: self.source_directory, reader: Reader::default(), diagnostics };
        let files = tree.read("")?;
        if files.is_empty() {
            let empty = error(None, format!("{} has no `.pp` files", self.source_directory.display()));
            return Err(empty.help("run the command in the program's directory, and check `--from`"));
        }
        let mut output = vec![(PathBuf::from("Pulumi.yaml"), project_file)];
        let declared = self.declare_packages(&files, &main.join("sdks"), &mut output, diagnostics)?;
        let schemas = &Schemas::new(schemas);
        let packages = Packages::new(schemas, &declared);
        let project = Some(ProjectContext { packages: &packages, schemas });
        let document = pcl::generate(&Request { tree: &tree, project, diagnostics }, &files);
        let severity = if self.strict { Severity::Error } else { Severity::Warning };
        let Some(program) = document.and_then(|it| verify(it, Some((packages, severity)), diagnostics)) else {
            return Ok(());
        };
        output.push((main.join(PROGRAM_FILE), program));
        write_all(self.target_directory, &output)
    }

    fn declare_packages(
        &self,
        files: &[File],
        directory: &Path,
        output: &mut Output,
        diagnostics: &Diagnostics,
    ) -> Result<Vec<Descriptor>> {
        let mut declared = Vec::new();
        for path in &self.declarations {
            let source = read_source(path.parent().unwrap_or(path), path, diagnostics)?;
            declared.push(parse_declaration(&reader::read(&source, diagnostics)?)?);
            output.push((directory.join(&source.name), source.text.clone()));
        }

        for package in pcl::packages::declared(files)? {
            if declared.iter().any(|other| other.name() == package.name()) {
                continue;
            }
            // The CLI writes the declarations of parameterized packages after this call, but no others.
            if package.parameter().is_none() && (package.pin.version.is_some() || package.pin.download_url.is_some()) {
                let suffix = package.version().map(|version| format!("-{version}")).unwrap_or_default();
                let path = directory.join(&package.plugin).join(format!("{}{suffix}.yaml", package.plugin));
                output.push((path, declaration_file(&package)));
            }
            declared.push(package);
        }
        Ok(declared)
    }
}

/// Translates PCL by file name into part of a program, without schemas. Returns `None` after reporting errors.
pub(crate) fn generate_fragment(files: &HashMap<String, String>, diagnostics: &Diagnostics) -> Option<String> {
    let tree = InMemory { files, reader: Reader::default(), diagnostics };
    let files = diagnostics.recover(tree.read(""))?;
    verify(pcl::generate(&Request { tree: &tree, project: None, diagnostics }, &files)?, None, diagnostics)
}

struct OnDisk<'a> {
    root: &'a Path,
    reader: Reader,
    diagnostics: &'a Diagnostics,
}

impl Tree for OnDisk<'_> {
    fn read(&self, directory: &str) -> Result<Vec<File>> {
        let root = fs::canonicalize(self.root).unwrap_or_else(|_| self.root.to_owned());
        let mut files = Vec::new();
        for path in list_directory(&root.join(directory))? {
            if path.extension().is_none_or(|extension| extension != "pp") || path.is_dir() {
                continue;
            }
            if path.canonicalize().is_ok_and(|target| !target.starts_with(&root)) {
                let outside = error(None, format!("{} is outside the project, through a link", path.display()));
                return Err(outside.help("copy it into the project"));
            }
            files.push(self.reader.parse(read_source(&root, &path, self.diagnostics)?)?);
        }
        Ok(files)
    }
}

/// Returns the content of `Pulumi.yaml` and the directory of the program.
fn project_file(json: &str) -> Result<(String, PathBuf)> {
    let mut project: serde_json::Map<_, _> =
        serde_json::from_str(json).map_err(|cause| error(None, format!("invalid project settings: {cause}")))?;
    let main = PathBuf::from(project.get("main").and_then(Json::as_str).unwrap_or_default());
    if !main.components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir)) {
        return Err(
            error(None, "`main` in Pulumi.yaml is outside the project").help("use a relative path without `..`")
        );
    }
    // The CLI sends the keys that it does not know under this name. They may be the program that was converted.
    if let Some(Json::Object(additional)) = project.remove("AdditionalKeys") {
        project.extend(additional.into_iter().filter(|(key, _)| !PROGRAM_SECTIONS.contains(&key.as_str())));
    }
    project.insert("runtime".to_owned(), "yaml".into());
    let mut fields: Vec<_> = project.iter().map(|(key, value)| (key.as_str(), from_json(value))).collect();
    let leading = ["name", "description", "runtime"];
    fields.sort_by_key(|(key, _)| leading.iter().position(|it| it == key).unwrap_or(leading.len()));
    Ok((Document::new(&Yaml::mapping(fields)).text, main))
}

fn from_json(json: &Json) -> Yaml {
    match json {
        Json::String(text) => Yaml::String(text.clone()),
        Json::Array(items) => Yaml::list(items.iter().map(from_json)),
        Json::Object(fields) => Yaml::mapping(fields.iter().map(|(key, value)| (key.as_str(), from_json(value)))),
        scalar => Yaml::Plain(scalar.to_string()),
    }
}

fn declaration_file(package: &Descriptor) -> String {
    let mut fields = vec![(MARKER, Yaml::Plain("1".to_owned())), ("name", Yaml::String(package.plugin.clone()))];
    fields.extend(package.pin.version.clone().map(|version| ("version", Yaml::String(version))));
    fields.extend(package.pin.download_url.clone().map(|url| ("downloadUrl", Yaml::String(url))));
    Document::new(&Yaml::mapping(fields)).text
}

/// Writes every file under a temporary name before it renames any, so that a full disk leaves no partial project.
fn write_all(directory: &Path, output: &Output) -> Result<()> {
    let failed = |path: &Path, cause: io::Error| {
        error(None, format!("failed to write {}: {cause}", path.display())).help("check `--out` and its permissions")
    };
    let stage = |path: &Path, content: &[u8]| -> io::Result<tempfile::TempPath> {
        if path.is_dir() {
            return Err(io::ErrorKind::IsADirectory.into());
        }
        let parent = path.parent().unwrap_or(directory);
        fs::create_dir_all(parent)?;
        // Unlike `NamedTempFile`, this gives the file the usual permissions.
        let mut file = tempfile::Builder::new().make_in(parent, |path| fs::File::create_new(path))?;
        file.write_all(content)?;
        Ok(file.into_temp_path())
    };
    let mut staged = Vec::new();
    for (path, content) in output {
        let path = directory.join(path);
        staged.push((stage(&path, content.as_ref()).map_err(|cause| failed(&path, cause))?, path));
    }
    staged.into_iter().try_for_each(|(file, path)| file.persist(&path).map_err(|cause| failed(&path, cause.error)))
}
