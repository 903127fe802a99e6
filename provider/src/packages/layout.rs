//! Selects the schema files of a folder or archive.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// Marks a handler project of the CloudFormation CLI, and the archive that `cfn submit` builds from it.
pub(super) const PROJECT_FILE: &str = ".rpdk-config";
/// The schema's name in such an archive.
const SUBMITTED_SCHEMA: &str = "schema.json";
/// Dependencies, build output and test inputs. They can hold copies of a project or of other types' schemas.
const IGNORED_FOLDERS: [&str; 6] = ["node_modules", "target", "build", "inputs", "example_inputs", "target-schemas"];
/// Files of other tools. Some have comments, and would fail as malformed schemas.
const IGNORED_FILES: [&str; 4] = ["package.json", "package-lock.json", "tsconfig.json", "overrides.json"];
/// How far below a folder to look for projects. Vendors' repositories need up to three levels.
const MAX_DEPTH: usize = 4;

/// Returns the schema file of the project in `folder`, given the content of its [`PROJECT_FILE`].
pub(super) fn project_schema(folder: &Path, settings: &[u8], exists: impl Fn(&Path) -> bool) -> Option<PathBuf> {
    let (settings, _) = cfn::schema::document(settings).ok()?;
    let source = format!("{}.json", settings["typeName"].as_str()?.replace("::", "-").to_lowercase());
    let names = [source.as_str(), SUBMITTED_SCHEMA].into_iter().filter(|name| !name.contains(['/', '\\']));
    names.map(|name| folder.join(name)).find(|path| exists(path))
}

/// Returns the projects below `folder`. Symbolic links and hidden, ignored or unreadable folders are not entered.
pub(super) fn projects_below(folder: &Path) -> Vec<PathBuf> {
    let (mut projects, mut level) = (Vec::new(), vec![folder.to_owned()]);
    for _ in 0..MAX_DEPTH {
        let children = level.iter().flat_map(|folder| entries(folder).unwrap_or_default());
        let children = children.filter(|path| path.is_dir() && !path.is_symlink() && !is_ignored_folder(path));
        let (found, others): (Vec<_>, _) = children.partition(|path| path.join(PROJECT_FILE).is_file());
        projects.extend(found);
        level = others;
    }
    projects
}

pub(super) fn entries(folder: &Path) -> io::Result<BTreeSet<PathBuf>> {
    fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect()
}

/// Whether a path in an archive leads through a folder that is not searched.
pub(super) fn is_in_ignored_folder(path: &Path) -> bool {
    path.ancestors().skip(1).any(is_ignored_folder)
}

/// Excludes hidden files, such as the `._*` companions that macOS adds to archives.
pub(super) fn may_be_schema(path: &Path) -> bool {
    has_extension(path, "json") && !is_hidden_or(path, &IGNORED_FILES)
}

pub(super) fn has_extension(path: &Path, expected: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(expected))
}

fn is_ignored_folder(path: &Path) -> bool {
    is_hidden_or(path, &IGNORED_FOLDERS)
}

fn is_hidden_or(path: &Path, names: &[&str]) -> bool {
    path.file_name()
        .map(|name| name.to_string_lossy())
        .is_some_and(|name| name.starts_with('.') || names.contains(&&*name))
}
