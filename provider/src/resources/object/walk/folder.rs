//! Visits a folder on disk, with its links. Apart from the path of a link itself, paths on disk are canonical.

use std::ffi::OsStr;
use std::fs;
use std::path::Path;

use super::super::files::{File, Mode, unreadable};
use super::super::links;
use super::super::notes::Note;
use super::{Layout, Walk, normalize};

/// Bounds the recursion through folders.
const MAX_FOLDER_DEPTH: usize = 128;
/// Bounds the copies, which double with each folder that has two links to the next.
const MAX_OUTSIDE_ENTRIES: usize = 100_000;

#[derive(Clone, Copy)]
struct Scope<'a> {
    /// The folder that the program names.
    root: &'a Path,
    /// Its path in the zip file.
    root_name: &'a str,
    /// The target of the last link that has left its folder.
    outside: Option<&'a Path>,
}

impl Scope<'_> {
    /// Whether a link to this target stays inside the folder that is being added.
    fn contains(self, target: &Path) -> bool {
        match self.outside {
            Some(folder) => target.strip_prefix(folder).is_ok_and(|inside| !links::has_hidden_name(inside)),
            None => target.starts_with(self.root),
        }
    }

    /// Returns the path that a file of the root has in the zip file without any link.
    fn own_name(self, path: &Path) -> Option<String> {
        let inside = Vec::from_iter(path.strip_prefix(self.root).ok()?.iter().map(OsStr::to_string_lossy));
        Some(format!("{}/{}", self.root_name, inside.join("/")))
    }
}

impl Walk<'_, '_> {
    pub(super) fn root(&mut self, name: &str, path: &str) -> Result<(), String> {
        let root = fs::canonicalize(path).map_err(|error| unreadable(path, error))?;
        if !root.is_dir() {
            return Err(format!(
                "{path} is not a folder or a zip file; unpack it, or use a file asset to upload it unchanged"
            ));
        }
        self.roots.push((normalize(name), path.into()));
        self.folder(name, &root, Scope { root: &root, root_name: name, outside: None })
    }

    fn folder(&mut self, prefix: &str, folder: &Path, scope: Scope<'_>) -> Result<(), String> {
        if self.ancestors.len() >= MAX_FOLDER_DEPTH {
            return Err(format!("{} is nested more than {MAX_FOLDER_DEPTH} folders deep", folder.display()));
        }
        self.ancestors.push(folder.to_owned());
        let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let mut entries = entries.map_err(|error| unreadable(folder, error))?;
        entries.sort_by_cached_key(fs::DirEntry::file_name);
        for entry in entries {
            self.entry(prefix, folder, &entry.file_name(), scope)?;
        }
        self.ancestors.pop();
        Ok(())
    }

    fn entry(&mut self, prefix: &str, folder: &Path, file_name: &OsStr, scope: Scope<'_>) -> Result<(), String> {
        let path = folder.join(file_name);
        let name = format!("{prefix}/{}", file_name.to_string_lossy());
        if file_name == ".pulumi" || self.omits(&name, &path, scope) {
            return Ok(());
        }
        if scope.outside.is_some() {
            self.outside_entries += 1;
            if self.outside_entries > MAX_OUTSIDE_ENTRIES {
                return Err(format!(
                    "the links that leave the folder add more than {MAX_OUTSIDE_ENTRIES} files, such as {}; add some \
                     of them to `exclude`",
                    normalize(&name)
                ));
            }
            // A link to a folder must not publish what a link to the file itself could not.
            if links::is_hidden(file_name) {
                self.notes.insert(Note::Hidden(path));
                return Ok(());
            }
        }
        if file_name.to_str().is_none() {
            return Err(format!("the name of {} is not valid UTF-8; rename it", path.display()));
        }
        if path.is_symlink() { self.link(&name, folder, &path, scope) } else { self.content(&name, &path, scope) }
    }

    fn link(&mut self, name: &str, folder: &Path, link: &Path, scope: Scope<'_>) -> Result<(), String> {
        let target = fs::canonicalize(link).map_err(|error| unreadable(link, error))?;
        let stays = scope.contains(&target);
        if stays
            && self.rules.layout == Layout::Linked
            && let Some(relative) = links::relative_path(folder, &target)
        {
            self.targets.entry(normalize(name)).or_insert_with(|| relative.clone());
            let size = relative.len() as u64;
            let content = Box::new(relative.as_bytes());
            return self.file(name, File { name: String::new(), mode: Mode::Link, size, content });
        }
        if self.omits(name, &target, scope) {
            return Ok(());
        }
        let mut scope = scope;
        if !stays {
            self.rules.reach.admit(link, &normalize(name), &target)?;
            self.notes.insert(Note::Copied { link: link.to_owned(), target: target.clone() });
            scope.outside = Some(&target);
        }
        if self.ancestors.iter().any(|ancestor| ancestor.starts_with(&target)) {
            return Err(format!("the link {} leads back to a folder that contains it; remove it", link.display()));
        }
        self.content(name, &target, scope)
    }

    fn content(&mut self, name: &str, path: &Path, scope: Scope<'_>) -> Result<(), String> {
        if path.is_dir() { self.folder(name, path, scope) } else { self.disk_file(name, path) }
    }

    /// Whether a file is excluded under this name or under its own, so that the copy of a link cannot bring it back.
    ///
    /// Unlike in Git, a link to a folder counts as a folder.
    fn omits(&mut self, name: &str, path: &Path, scope: Scope<'_>) -> bool {
        if self.rules.exclude.is_empty() {
            return false;
        }
        let is_folder = path.is_dir();
        self.excludes(name, is_folder)
            || scope.own_name(path).is_some_and(|own| own != name && self.excludes(&own, is_folder))
    }
}
