//! Visits the files of an archive in a fixed order.
//!
//! As in the engine, nested archives are unpacked into a folder, `.pulumi` and empty folders are skipped, and the first
//! of two files with the same name wins. Relative paths start at the working directory, which is the program's.

use std::collections::{BTreeMap, BTreeSet};
use std::io::BufReader;
use std::path::{Path, PathBuf};

use value::{Archive, ArchiveMember, ArchiveSource, Asset, AssetSource};

use super::exclude::Patterns;
use super::files::{self, File, Mode, REMOTE, open_asset, unreadable};
use super::host::{self, Host};
use super::links::Reach;
use super::notes::Note;

mod folder;
mod mistakes;
#[cfg(test)]
#[cfg(unix)]
mod tests;

/// The treatment of string assets, and of links that stay inside their folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    /// A link is a copy of its target, and no string asset is executable.
    Copied,
    /// A link stays a link, because Node finds a package's dependencies beside its real path. A script is executable.
    Linked,
}

#[derive(Clone, Copy)]
pub(super) struct Rules<'a> {
    pub host: Host,
    pub layout: Layout,
    pub exclude: &'a Patterns,
    pub reach: &'a Reach,
}

pub(super) struct Visited {
    /// Whether [`Layout::Copied`] would have given other files.
    pub is_linked: bool,
    pub notes: BTreeSet<Note>,
}

pub(super) type Visitor<'a> = dyn FnMut(File<'_>) -> Result<(), String> + 'a;

pub(super) fn visit(archive: &Archive, rules: Rules<'_>, visitor: &mut Visitor<'_>) -> Result<Visited, String> {
    let mut walk = Walk {
        visitor,
        rules,
        seen: BTreeSet::new(),
        links: Vec::new(),
        notes: BTreeSet::new(),
        ancestors: Vec::new(),
        outside_entries: 0,
        has_script: false,
        excluded: BTreeSet::new(),
        roots: Vec::new(),
        targets: BTreeMap::new(),
    };
    walk.archive("", archive)?;
    for link in &walk.links {
        let folder = format!("{link}/");
        if let Some(member) = walk.seen.range(folder.clone()..).next().filter(|name| name.starts_with(&folder)) {
            return Err(format!("{member} is below the link {link}; rename the member"));
        }
    }
    if !walk.excluded.is_empty() && walk.seen.is_empty() && !rules.exclude.are_own() {
        return Err("`exclude` omits every file; narrow its patterns".to_owned());
    }

    let mistakes = walk.mistakes();
    walk.notes.extend(mistakes);
    Ok(Visited { is_linked: walk.has_script || !walk.links.is_empty(), notes: walk.notes })
}

struct Walk<'a, 'v> {
    visitor: &'a mut Visitor<'v>,
    rules: Rules<'a>,
    seen: BTreeSet<String>,
    links: Vec<String>,
    notes: BTreeSet<Note>,
    /// The canonical paths of the folders that are being visited.
    ancestors: Vec<PathBuf>,
    /// The number of files and folders below links that leave their folder.
    outside_entries: usize,
    has_script: bool,
    /// The omitted paths, without those below an omitted folder.
    excluded: BTreeSet<String>,
    /// Each folder that the program names: its path in the zip file, and on disk.
    roots: Vec<(String, PathBuf)>,
    /// The relative target of each link.
    targets: BTreeMap<String, String>,
}

impl Walk<'_, '_> {
    fn archive(&mut self, prefix: &str, archive: &Archive) -> Result<(), String> {
        if let Some(path) = files::zip_path(archive) {
            return self.zip(prefix, path);
        }
        match &archive.source {
            ArchiveSource::Members(members) => {
                let mut members = self.rules.host.members(members).into_iter();
                members.try_for_each(|(name, member)| self.member(&format!("{prefix}/{name}"), member))
            }
            ArchiveSource::Path(path) => self.root(prefix, path),
            ArchiveSource::Uri(_) => Err(REMOTE.to_owned()),
            ArchiveSource::Elided => Err(files::no_content()),
        }
    }

    fn member(&mut self, name: &str, member: &ArchiveMember) -> Result<(), String> {
        if self.excludes(name, matches!(member, ArchiveMember::Archive(_))) {
            return Ok(());
        }
        match member {
            ArchiveMember::Asset(asset) if self.rules.layout == Layout::Linked && is_script(name, asset) => {
                self.has_script = true;
                self.file(name, File { mode: Mode::Executable, ..open_asset(asset)? })
            }
            ArchiveMember::Asset(Asset { source: AssetSource::Path(path), .. }) => {
                self.disk_file(name, Path::new(path))
            }
            ArchiveMember::Asset(asset) => self.file(name, open_asset(asset)?),
            ArchiveMember::Archive(archive) => self.archive(name, archive),
        }
    }

    fn zip(&mut self, prefix: &str, path: &str) -> Result<(), String> {
        let (file, _) = files::open_regular(Path::new(path))?;
        let mut archive = zip::ZipArchive::new(BufReader::new(file)).map_err(|error| unreadable(path, error))?;
        for index in 0..archive.len() {
            let entry = archive.by_index(index).map_err(|error| unreadable(path, error))?;
            let name = entry.name().map_err(|error| unreadable(path, error))?.into_owned();
            let member = format!("{prefix}/{name}");
            if self.excludes(&member, entry.is_dir()) {
                continue;
            }
            if entry.is_symlink() {
                return Err(format!("{name} in {path} is a link; unpack the zip file, or upload it on its own"));
            }
            if !entry.is_dir() {
                let mode = Mode::of(entry.unix_mode().is_some_and(|mode| mode & 0o100 != 0));
                let file = File { name: String::new(), mode, size: entry.size(), content: Box::new(entry) };
                self.file(&member, file)?;
            }
        }
        Ok(())
    }

    fn disk_file(&mut self, name: &str, path: &Path) -> Result<(), String> {
        let mut file = files::open(path)?;
        if self.rules.host == Host::Windows {
            let (is_executable, content) =
                host::infer_executable(name, file.content).map_err(|error| unreadable(path, error))?;
            file.mode = Mode::of(is_executable);
            file.content = Box::new(content);
        }
        self.file(name, file)
    }

    fn file(&mut self, path: &str, file: File<'_>) -> Result<(), String> {
        let name = normalize(path);
        if name.is_empty() || name.split('/').any(|segment| segment == "..") {
            return Err(format!("{name:?} is not a path inside the archive; rename the member"));
        }
        if !self.seen.insert(name.clone()) {
            return Ok(());
        }
        if file.mode == Mode::Link {
            self.links.push(name.clone());
        }
        (self.visitor)(File { name, ..file })
    }

    fn excludes(&mut self, path: &str, is_folder: bool) -> bool {
        let path = normalize(path);
        let is_excluded = self.rules.exclude.excludes(&path, is_folder);
        if is_excluded {
            self.excluded.insert(path);
        }
        is_excluded
    }
}

/// Returns a path as the zip file has it.
fn normalize(path: &str) -> String {
    Vec::from_iter(path.split('/').filter(|segment| !matches!(*segment, "" | "."))).join("/")
}

/// Whether a string asset, which has no mode, is meant to run.
fn is_script(name: &str, asset: &Asset) -> bool {
    matches!(&asset.source, AssetSource::Text(text) if host::is_script(name, text.as_bytes()))
}
