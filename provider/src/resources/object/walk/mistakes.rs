//! Finds likely mistakes in `exclude` after a walk. They change nothing in the zip file.

use std::collections::BTreeSet;
use std::path::{self, Component, Path};

use super::super::exclude::folders;
use super::super::notes::Note;
use super::Walk;

const GIT: &str = ".git";

impl Walk<'_, '_> {
    pub(super) fn mistakes(&self) -> BTreeSet<Note> {
        let roots = self.roots.iter().flat_map(|(name, path)| self.wrong_roots(name, path));
        let repositories = self.seen.iter().filter_map(|file| self.repository(file));
        let links = self.targets.iter().filter_map(|(link, relative)| self.broken_link(link, relative));
        roots.chain(repositories).chain(links).collect()
    }

    /// Other unused patterns are normal: a clean checkout has no `.env`.
    fn wrong_roots(&self, root_name: &str, folder: &Path) -> Vec<Note> {
        let mut notes = Vec::new();
        for prefix in path_endings(folder) {
            for place in self.rules.exclude.places_below(&prefix) {
                if !has_path(&self.seen, &prefix)
                    && !has_path(&self.excluded, &prefix)
                    && !folder.join(&prefix).is_dir()
                {
                    notes.push(Note::WrongRoot { place, prefix: prefix.clone(), root_name: root_name.to_owned() });
                }
            }
        }
        notes
    }

    fn repository(&self, file: &str) -> Option<Note> {
        let folder = folders(file).find(|folder| folder.rsplit('/').next() == Some(GIT))?;
        (!self.rules.exclude.includes_by_name(file, GIT)).then(|| Note::Repository(folder.to_owned()))
    }

    fn broken_link(&self, link: &str, relative: &str) -> Option<Note> {
        let mut names = Vec::from_iter(link.split('/'));
        names.pop();
        for name in relative.split('/').filter(|name| *name != ".") {
            if name == ".." {
                names.pop();
            } else {
                names.push(name);
            }
        }
        let target = names.join("/");

        let is_excluded = has_path(&self.excluded, &target) || folders(&target).any(|it| self.excluded.contains(it));
        (is_excluded && !has_path(&self.seen, &target)).then(|| Note::Broken { link: link.to_owned(), target })
    }
}

/// The paths of a folder from each folder above it, such as the program's or the repository's. `.` has none.
fn path_endings(folder: &Path) -> Vec<String> {
    let (Some(_), Ok(absolute)) = (folder.file_name(), path::absolute(folder)) else { return Vec::new() };
    let mut endings: Vec<String> = Vec::new();
    for component in absolute.components().rev() {
        let Component::Normal(name) = component else { break };
        let rest = endings.last().map(|rest| format!("/{rest}")).unwrap_or_default();
        endings.push(format!("{}{rest}", name.to_string_lossy()));
    }
    endings
}

/// Whether `paths` has this path or one below it.
fn has_path(paths: &BTreeSet<String>, path: &str) -> bool {
    let folder = format!("{path}/");
    paths.contains(path) || paths.range(folder.clone()..).next().is_some_and(|it| it.starts_with(&folder))
}
