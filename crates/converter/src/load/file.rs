//! Finds and reads template files. A `name` is a path as messages show it, relative to the user's directory.

use std::fs;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use crate::diagnostic::{Diagnostic, Location, error};
use crate::document::MAX_BYTES;

const EXTENSIONS: [&str; 4] = [".yaml", ".yml", ".json", ".template"];
const MAX_LISTED_TEMPLATES: usize = 10;

/// Returns the name of the only template in `directory`.
pub(crate) fn find_template(directory: &Path) -> Result<String, Diagnostic> {
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let mut names: Vec<_> = entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    names.retain(|name| is_template(directory, name));
    names.sort();
    let message = match names.as_slice() {
        [name] => return Ok(name.clone()),
        [] => format!("found no CloudFormation template in {}", directory.display()),
        _ => {
            let listed: Vec<_> = names.iter().take(MAX_LISTED_TEMPLATES).map(String::as_str).collect();
            let rest = if names.len() > listed.len() { ", …" } else { "" };
            format!("found {} templates in {}: {}{rest}", names.len(), directory.display(), listed.join(", "))
        }
    };
    Err(error(None, message, "name a template, or a running stack with `--stack NAME`; with Pulumi, these follow `--`"))
}

/// Does not parse the file, so that a template with a syntax error is found and its error reported.
fn is_template(directory: &Path, name: &str) -> bool {
    if !EXTENSIONS.iter().any(|extension| name.ends_with(extension)) {
        return false;
    }
    let bytes = read(&directory.join(name), name, None).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    (text.contains("Resources:") || text.contains("\"Resources\"")) && text.contains("::")
}

/// Returns the directory of the nearest project file, which Pulumi also searches for upward.
pub(crate) fn project_directory() -> Option<PathBuf> {
    let current = Path::new(".").canonicalize().ok()?;
    let is_project = |directory: &&Path| {
        ["yaml", "yml", "json"].iter().any(|it| directory.join("Pulumi").with_extension(it).is_file())
    };
    current.ancestors().find(is_project).map(Path::to_owned)
}

/// Returns the text of a file beside the nearest project file.
pub(crate) fn text_in_project(name: &str) -> Option<String> {
    text_in(&project_directory()?, name)
}

/// Returns the text of a file, if it can be read.
pub(crate) fn text_in(directory: &Path, name: &str) -> Option<String> {
    let bytes = read(&directory.join(name), name, None).ok()?;
    Some(encoding_rs::UTF_8.decode(&bytes).0.into_owned())
}

/// Returns the name of `path`, which is relative to the file `parent`.
pub(super) fn beside(parent: &str, path: &str) -> String {
    let directory = Path::new(parent).parent().unwrap_or(Path::new(""));
    directory.join(path.trim_start_matches("./")).to_string_lossy().into_owned()
}

/// Returns the canonical path of a template. `at` is the location that refers to it.
pub(super) fn locate(directory: &Path, name: &str, at: Option<&Location>) -> Result<PathBuf, Diagnostic> {
    directory.join(name).canonicalize().map_err(|cause| unreadable(name, at, &cause))
}

/// Reads a regular file of at most [`MAX_BYTES`].
pub(super) fn read(path: &Path, name: &str, at: Option<&Location>) -> Result<Vec<u8>, Diagnostic> {
    let metadata = path.metadata().map_err(|cause| unreadable(name, at, &cause))?;
    // Opening a named pipe would block.
    if !metadata.is_file() {
        let kind = if metadata.is_dir() { "a directory" } else { "a pipe or device" };
        return Err(error(at, format!("the template {name} is {kind}"), "name a YAML or JSON file"));
    }
    if metadata.len() > MAX_BYTES as u64 {
        let message = format!("the template {name} is larger than {} MiB", MAX_BYTES >> 20);
        return Err(error(at, message, "split it into several templates"));
    }
    let mut bytes = Vec::new();
    let result = fs::File::open(path).and_then(|file| file.take(MAX_BYTES as u64 + 1).read_to_end(&mut bytes));
    result.map_err(|cause| unreadable(name, at, &cause))?;
    Ok(bytes)
}

fn unreadable(name: &str, at: Option<&Location>, cause: &io::Error) -> Diagnostic {
    let help = match (cause.kind(), at) {
        (io::ErrorKind::PermissionDenied, _) => "check the permissions of the file",
        _ if name.contains("://") => "download the template, and name the local file",
        (_, Some(_)) => "correct the path, which is relative to this template",
        (_, None) => "correct the path, which is relative to the current directory",
    };
    error(at, format!("failed to read the template {name}: {cause}"), help)
}
