//! Reads source files, and data files under the path rules of the file functions.

use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::{fs, io};

use crate::diagnostic::{Diagnostics, Result, Source, error, warning};
use crate::eval::Deployment;
use crate::eval::effects::{FilePath, Files};
use crate::settings::ALLOW_ANY_PATH;

const MAX_SOURCE_MEBIBYTES: u64 = 32;
const MAX_DATA_MEBIBYTES: u64 = 400;

/// Reads a source file, which is named by its path relative to `directory`.
pub(crate) fn read_source(directory: &Path, path: &Path, diagnostics: &Diagnostics) -> Result<Rc<Source>> {
    let relative = path.strip_prefix(directory).unwrap_or(path);
    let name = relative.to_string_lossy();
    let bytes = read_file(&directory.join(relative), MAX_SOURCE_MEBIBYTES);
    add_source(&name, &bytes.map_err(|cause| error(None, format!("failed to read {name}: {cause}")))?, diagnostics)
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes.
pub(super) fn add_source(name: &str, bytes: &[u8], diagnostics: &Diagnostics) -> Result<Rc<Source>> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    let source = diagnostics.add_source(name, &text);
    if is_malformed {
        let offset = source.text.find(char::REPLACEMENT_CHARACTER).unwrap_or_default();
        return Err(error(source.span(offset, offset), "invalid UTF-8").help("save the file as UTF-8"));
    }
    Ok(source)
}

/// Returns the paths of a directory's entries, sorted by name.
pub(crate) fn list_directory(directory: &Path) -> Result<Vec<PathBuf>> {
    let paths = fs::read_dir(directory).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<_> =
        paths.map_err(|cause| error(None, format!("failed to list {}: {cause}", directory.display())))?;
    paths.sort();
    Ok(paths)
}

pub(super) fn is_yaml(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "yaml") && path.is_file()
}

fn read_file(path: &Path, max_mebibytes: u64) -> io::Result<Vec<u8>> {
    let metadata = fs::metadata(path)?;
    if !metadata.is_file() {
        return Err(io::Error::other("not a regular file"));
    }
    if metadata.len() > max_mebibytes << 20 {
        return Err(io::Error::other(format!("the file is larger than the limit of {max_mebibytes} MiB")));
    }
    fs::read(path)
}

/// The files of a deployment. By default, a path may leave the project only if it is an absolute constant.
pub(crate) struct ProjectFiles<'a> {
    pub deployment: &'a Deployment,
    /// In a component plugin, the directory of the program that uses it.
    pub consumer: Option<PathBuf>,
    pub diagnostics: &'a Diagnostics,
}

impl ProjectFiles<'_> {
    /// A plugin reads its own file. The reference host reads the consumer's, so that is the fallback.
    fn resolve(&self, path: &FilePath<'_>) -> io::Result<PathBuf> {
        let own = Path::new(&self.deployment.program_directory).join(path.text).canonicalize();
        let in_consumer = self.consumer.as_ref().and_then(|directory| directory.join(path.text).canonicalize().ok());
        match (own, in_consumer) {
            (Err(_), Some(in_consumer)) => Ok(in_consumer),
            (Ok(own), Some(in_consumer)) if own != in_consumer => {
                let message = "this reads the component's file; the reference host reads the one in the using program";
                self.diagnostics.report(warning(path.span, message).help("rename or remove one of the two files"));
                Ok(own)
            }
            (own, _) => own,
        }
    }
}

impl Files for ProjectFiles<'_> {
    fn read(&self, path: &FilePath<'_>) -> Result<Vec<u8>> {
        let Deployment { root_directory, program_directory, settings, .. } = self.deployment;
        let shown = if path.secret { "[secret]" } else { path.text };
        let unreadable = |cause: io::Error| {
            error(path.span, format!("failed to read `{shown}`: {cause}"))
                .help("relative paths start at the program's directory")
        };
        let resolved = self.resolve(path).map_err(unreadable)?;
        let mut directories =
            [root_directory, program_directory].map(Path::new).into_iter().chain(self.consumer.as_deref());
        let is_inside = directories.any(|it| it.canonicalize().is_ok_and(|directory| resolved.starts_with(directory)));
        let is_exempt = settings.allow_any_path || (path.constant && Path::new(path.text).is_absolute());
        if !(is_exempt || is_inside) {
            return Err(error(path.span, format!("`{shown}` is outside the project directory")).help(format!(
                "move the file into the project, write a constant absolute path, or set {ALLOW_ANY_PATH}=true"
            )));
        }
        read_file(&resolved, MAX_DATA_MEBIBYTES).map_err(unreadable)
    }
}
