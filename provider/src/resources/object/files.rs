//! Opens the files of a source. Relative paths start at the working directory, which is the program's.

use std::fmt::Display;
use std::fs::{self, Metadata};
use std::io::Read;
use std::path::Path;

use value::{Archive, ArchiveMember, ArchiveSource, Asset, AssetSource, Value};

use super::host;

pub(super) const REMOTE: &str = "remote assets and archives are not supported; download the file and refer to its path";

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

impl Mode {
    pub(super) fn of(is_executable: bool) -> Self {
        if is_executable { Self::Executable } else { Self::Plain }
    }
}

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

/// Opens a file. Reading a pipe or a device could block forever.
pub(super) fn open_regular(path: &Path) -> Result<(fs::File, Metadata), String> {
    let metadata = fs::metadata(path).map_err(|error| unreadable(path, error))?;
    if !metadata.is_file() {
        return Err(format!("{} is not a regular file; a folder needs an archive, not an asset", path.display()));
    }
    Ok((fs::File::open(path).map_err(|error| unreadable(path, error))?, metadata))
}

pub(super) fn no_content() -> String {
    "the engine sent only the hash of the content; run the program again with `pulumi up`".to_owned()
}
