//! Visits the files of an archive in a fixed order.
//!
//! As in the engine, nested archives are unpacked into a folder, `.pulumi` and empty folders are skipped, and the first
//! of two files with the same name wins. Relative paths start at the working directory, which is the program's.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::fs::{self, Metadata};
use std::io::{BufReader, Read};
use std::path::{Path, PathBuf};

use value::{Archive, ArchiveMember, ArchiveSource, Asset, AssetSource, Value};

use super::host::{self, Host};

/// Bounds the recursion through folders.
const MAX_FOLDER_DEPTH: usize = 128;
const REMOTE: &str = "remote assets and archives are not supported; download the file and refer to its path";

/// The treatment of links and string assets. An object keeps the first layout until its content changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    /// A link is a copy of its target, and no string asset is executable.
    Copied,
    /// A link stays a link, because Node finds a package's dependencies beside its real path. A script is executable.
    Linked,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    Plain = 0,
    Executable = 1,
    /// The content is the relative path of the target.
    Link = 2,
}

/// An open file.
pub(super) struct File<'a> {
    /// The path in the zip file, or the name for error messages outside of one.
    pub name: String,
    pub mode: Mode,
    pub size: u64,
    pub content: Box<dyn Read + 'a>,
}

pub(super) type Visitor<'a> = dyn FnMut(File<'_>) -> Result<(), String> + 'a;

/// Returns the path of an archive that already is a zip file.
pub(super) fn zip_path(archive: &Archive) -> Option<&str> {
    match &archive.source {
        ArchiveSource::Path(path) if path.ends_with(".zip") || path.ends_with(".jar") => Some(path),
        _ => None,
    }
}

pub(super) fn open_asset(asset: &Asset) -> Result<File<'_>, String> {
    match &asset.source {
        AssetSource::Text(text) => {
            let content = Box::new(text.as_bytes());
            Ok(File { name: String::new(), mode: Mode::Plain, size: text.len() as u64, content })
        }
        AssetSource::Path(path) => open(Path::new(path)),
        AssetSource::Uri(_) => Err(REMOTE.to_owned()),
        AssetSource::Elided => Err(no_content()),
    }
}

pub(super) fn open(path: &Path) -> Result<File<'static>, String> {
    let (file, metadata) = open_regular(path)?;
    Ok(File {
        name: path.display().to_string(),
        mode: Mode::of(host::has_executable_bit(&metadata)),
        size: metadata.len(),
        content: Box::new(file),
    })
}

/// Returns whether the other layout would have given other files.
pub(super) fn visit(archive: &Archive, layout: Layout, visitor: &mut Visitor<'_>) -> Result<bool, String> {
    visit_on(Host::NATIVE, archive, layout, visitor)
}

pub(super) fn visit_on(
    host: Host,
    archive: &Archive,
    layout: Layout,
    visitor: &mut Visitor<'_>,
) -> Result<bool, String> {
    let mut walk = Walk { visitor, host, layout, seen: BTreeSet::new(), links: Vec::new(), has_script: false };
    walk.archive("", archive)?;
    for link in &walk.links {
        let folder = format!("{link}/");
        if let Some(member) = walk.seen.range(folder.clone()..).next().filter(|name| name.starts_with(&folder)) {
            return Err(format!("{member} is below the link {link}; rename the member"));
        }
    }
    Ok(walk.has_script || !walk.links.is_empty())
}

/// Whether a source names a file or folder that does not exist.
pub(super) fn has_missing_path(source: &Value) -> bool {
    fn in_asset(asset: &Asset) -> bool {
        matches!(&asset.source, AssetSource::Path(path) if !Path::new(path).exists())
    }
    fn in_archive(archive: &Archive) -> bool {
        match &archive.source {
            ArchiveSource::Path(path) => !Path::new(path).exists(),
            ArchiveSource::Members(members) => members.values().any(|member| match member {
                ArchiveMember::Asset(asset) => in_asset(asset),
                ArchiveMember::Archive(archive) => in_archive(archive),
            }),
            ArchiveSource::Uri(_) | ArchiveSource::Elided => false,
        }
    }
    match source {
        Value::Asset(asset) => in_asset(asset),
        Value::Archive(archive) => in_archive(archive),
        _ => false,
    }
}

pub(super) fn unreadable(path: impl AsRef<Path>, error: impl Display) -> String {
    format!("failed to read {}: {error}; check the path, which is relative to the program", path.as_ref().display())
}

struct Walk<'a, 'v> {
    visitor: &'a mut Visitor<'v>,
    host: Host,
    layout: Layout,
    seen: BTreeSet<String>,
    links: Vec<String>,
    has_script: bool,
}

impl Mode {
    fn of(is_executable: bool) -> Self {
        if is_executable { Self::Executable } else { Self::Plain }
    }
}

impl Walk<'_, '_> {
    fn archive(&mut self, prefix: &str, archive: &Archive) -> Result<(), String> {
        if let Some(path) = zip_path(archive) {
            return self.zip(prefix, path);
        }
        match &archive.source {
            ArchiveSource::Members(members) => self.host.members(members).into_iter().try_for_each(|(name, member)| {
                let name = format!("{prefix}/{name}");
                match member {
                    ArchiveMember::Asset(asset) if self.layout == Layout::Linked && is_script(&name, asset) => {
                        self.has_script = true;
                        self.file(&name, File { mode: Mode::Executable, ..open_asset(asset)? })
                    }
                    ArchiveMember::Asset(Asset { source: AssetSource::Path(path), .. }) => {
                        self.disk_file(&name, Path::new(path))
                    }
                    ArchiveMember::Asset(asset) => self.file(&name, open_asset(asset)?),
                    ArchiveMember::Archive(archive) => self.archive(&name, archive),
                }
            }),
            ArchiveSource::Path(path) => {
                let root = fs::canonicalize(path).map_err(|error| unreadable(path, error))?;
                if !root.is_dir() {
                    return Err(format!(
                        "{path} is not a folder or a zip file; unpack it, or use a file asset to upload it unchanged"
                    ));
                }
                self.folder(prefix, &root, &mut Vec::new())
            }
            ArchiveSource::Uri(_) => Err(REMOTE.to_owned()),
            ArchiveSource::Elided => Err(no_content()),
        }
    }

    /// Visits a folder. `folder` and its `ancestors` in the walk are canonical paths.
    fn folder(&mut self, prefix: &str, folder: &Path, ancestors: &mut Vec<PathBuf>) -> Result<(), String> {
        if ancestors.len() >= MAX_FOLDER_DEPTH {
            return Err(format!("{} is nested more than {MAX_FOLDER_DEPTH} folders deep", folder.display()));
        }
        ancestors.push(folder.to_owned());
        let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let mut entries = entries.map_err(|error| unreadable(folder, error))?;
        entries.sort_by_cached_key(fs::DirEntry::file_name);
        for entry in entries {
            let mut path = entry.path();
            let name = match entry.file_name().to_str() {
                Some(".pulumi") => continue,
                Some(name) => format!("{prefix}/{name}"),
                None => return Err(format!("the name of {} is not valid UTF-8; rename it", path.display())),
            };
            if path.is_symlink() {
                let target = follow(&path, ancestors)?;
                if let Some(relative) = relative_path(folder, &target).filter(|_| self.layout == Layout::Linked) {
                    let size = relative.len() as u64;
                    self.file(
                        &name,
                        File { name: String::new(), mode: Mode::Link, size, content: Box::new(relative.as_bytes()) },
                    )?;
                    continue;
                }
                if ancestors.iter().any(|ancestor| ancestor.starts_with(&target)) {
                    return Err(format!(
                        "the link {} leads back to a folder that contains it; remove it",
                        path.display()
                    ));
                }
                path = target;
            }
            if path.is_dir() {
                self.folder(&name, &path, ancestors)?;
            } else {
                self.disk_file(&name, &path)?;
            }
        }
        ancestors.pop();
        Ok(())
    }

    fn zip(&mut self, prefix: &str, path: &str) -> Result<(), String> {
        let (file, _) = open_regular(Path::new(path))?;
        let mut archive = zip::ZipArchive::new(BufReader::new(file)).map_err(|error| unreadable(path, error))?;
        for index in 0..archive.len() {
            let entry = archive.by_index(index).map_err(|error| unreadable(path, error))?;
            let name = entry.name().map_err(|error| unreadable(path, error))?.into_owned();
            if entry.is_symlink() {
                return Err(format!("{name} in {path} is a link; unpack the zip file, or upload it on its own"));
            }
            if !entry.is_dir() {
                let mode = Mode::of(entry.unix_mode().is_some_and(|mode| mode & 0o100 != 0));
                let file = File { name: String::new(), mode, size: entry.size(), content: Box::new(entry) };
                self.file(&format!("{prefix}/{name}"), file)?;
            }
        }
        Ok(())
    }

    fn disk_file(&mut self, name: &str, path: &Path) -> Result<(), String> {
        let mut file = open(path)?;
        if self.host == Host::Windows {
            let (is_executable, content) =
                host::infer_executable(name, file.content).map_err(|error| unreadable(path, error))?;
            file.mode = Mode::of(is_executable);
            file.content = Box::new(content);
        }
        self.file(name, file)
    }

    fn file(&mut self, path: &str, file: File<'_>) -> Result<(), String> {
        let segments: Vec<&str> = path.split('/').filter(|segment| !matches!(*segment, "" | ".")).collect();
        let name = segments.join("/");
        if name.is_empty() || segments.contains(&"..") {
            return Err(format!("{name:?} is not a path inside the archive; rename the member"));
        }
        if !self.seen.insert(name.clone()) {
            return Ok(());
        }
        self.links.extend((file.mode == Mode::Link).then(|| name.clone()));
        (self.visitor)(File { name, ..file })
    }
}

/// Whether a string asset, which has no mode, is meant to run.
fn is_script(name: &str, asset: &Asset) -> bool {
    matches!(&asset.source, AssetSource::Text(text) if host::is_script(name, text.as_bytes()))
}

/// Returns the path from a folder to a target, both canonical, unless the zip file cannot contain that target.
fn relative_path(folder: &Path, target: &Path) -> Option<String> {
    let shared = folder.iter().zip(target).take_while(|(one, other)| one == other).count();
    let down = target.iter().skip(shared).map(|name| name.to_str().filter(|name| *name != ".pulumi"));
    let segments: Vec<&str> = folder.iter().skip(shared).map(|_| Some("..")).chain(down).collect::<Option<_>>()?;
    Some(if segments.is_empty() { ".".to_owned() } else { segments.join("/") })
}

/// Resolves a link. One that leaves the folder could publish any file of the machine.
fn follow(link: &Path, ancestors: &[PathBuf]) -> Result<PathBuf, String> {
    let target = fs::canonicalize(link).map_err(|error| unreadable(link, error))?;
    let link = link.display();
    if !ancestors.first().is_some_and(|root| target.starts_with(root)) {
        let target = target.display();
        return Err(format!("the link {link} leaves the folder for {target}; replace it with a copy, or remove it"));
    }
    Ok(target)
}

/// Opens a file. Reading a pipe or a device could block forever.
fn open_regular(path: &Path) -> Result<(fs::File, Metadata), String> {
    let metadata = fs::metadata(path).map_err(|error| unreadable(path, error))?;
    if !metadata.is_file() {
        return Err(format!("{} is not a regular file; a folder needs an archive, not an asset", path.display()));
    }
    Ok((fs::File::open(path).map_err(|error| unreadable(path, error))?, metadata))
}

fn no_content() -> String {
    "the engine sent only the hash of the content; run the program again with `pulumi up`".to_owned()
}
