//! Decides whether a link may leave its folder. A stray one could otherwise publish any file of the machine.

use std::cell::OnceCell;
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use super::exclude::pattern_for;

const NODE_MODULES: &str = "node_modules";

/// The targets that a link may have outside its folder.
pub(super) enum Reach {
    /// None, for a list of files that are then published one by one.
    Folder,
    /// Those in the project's Git repository, if it has one. Its canonical `root` is found on first use.
    Repository { project: PathBuf, root: OnceCell<Option<PathBuf>> },
}

impl Reach {
    pub(super) fn of_project(folder: &Path) -> Self {
        Self::Repository { project: folder.to_owned(), root: OnceCell::new() }
    }

    /// Checks a link that leaves its folder. `name` is its path in the zip file, and `target` is canonical.
    pub(super) fn admit(&self, link: &Path, name: &str, target: &Path) -> Result<(), String> {
        let leaves = format!("the link {} leaves the folder for {}", link.display(), target.display());
        let Self::Repository { project, root } = self else {
            return Err(format!("{leaves}; replace it with a copy, or remove it"));
        };

        let reason = match root.get_or_init(|| find_repository(project)) {
            None => "and the project is not in a Git repository that has the target too",
            Some(repository) => match target.strip_prefix(repository) {
                _ if is_package(link.strip_prefix(repository).unwrap_or(link)) || is_package(Path::new(name)) => {
                    "and a package that is copied into node_modules loses its dependencies"
                }
                Err(_) => "which is outside the project's Git repository",
                Ok(inside) if has_hidden_name(inside) => "which has a hidden name in its path",
                Ok(_) => return Ok(()),
            },
        };
        Err(format!(
            "{leaves}, {reason}; to omit the link, add `{}` or a folder above it to `exclude`; otherwise put the files \
             themselves into the folder",
            pattern_for(name)
        ))
    }
}

/// Finds the closest repository around a project. `.git` is a file in a worktree or a submodule.
fn find_repository(project: &Path) -> Option<PathBuf> {
    let folder = fs::canonicalize(project).ok()?;
    folder.ancestors().find(|ancestor| ancestor.join(".git").exists()).map(Path::to_owned)
}

pub(super) fn is_hidden(name: &OsStr) -> bool {
    name.as_encoded_bytes().starts_with(b".")
}

pub(super) fn has_hidden_name(path: &Path) -> bool {
    path.iter().any(is_hidden)
}

fn is_package(path: &Path) -> bool {
    path.iter().any(|name| name == NODE_MODULES)
}

/// Returns the path from a folder to a target, both canonical, unless the zip file cannot contain that target.
pub(super) fn relative_path(folder: &Path, target: &Path) -> Option<String> {
    let shared = folder.iter().zip(target).take_while(|(one, other)| one == other).count();
    let down = target.iter().skip(shared).map(|name| name.to_str().filter(|name| *name != ".pulumi"));
    let segments: Vec<&str> = folder.iter().skip(shared).map(|_| Some("..")).chain(down).collect::<Option<_>>()?;
    Some(if segments.is_empty() { ".".to_owned() } else { segments.join("/") })
}
