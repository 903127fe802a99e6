//! The manifest of an unpacked package.
//!
//! It is written last, so its presence means that unpacking finished. The first line identifies the package, and the
//! others hold each file's hash and path. Hashing costs about 2% of a run and, unlike sizes, detects files zeroed by a
//! crash.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::io;
use std::path::Path;

use sha2::{Digest, Sha256};

use super::FetchError;
use super::lock::Lock;

/// The unpacked folders: resource schemas and regional availability.
pub(super) const FOLDERS: [&str; 2] = ["resources", "providers"];
/// The number of unpacked files beside the folders: the rule sources.
const OTHER_FILES: usize = 1;
const MANIFEST: &str = "complete";

/// The reason that a package must be unpacked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Need {
    /// The manifest is missing, is incomplete or belongs to another package.
    Absent,
    /// A listed file is modified, missing or unreadable.
    Damaged {
        /// The first such file, relative to the folder, with `/`.
        file: String,
        /// The problem, such as `is missing`.
        what: &'static str,
    },
}

/// Verifies `folder` against its manifest. An extra schema file is an error, because it is not ours to delete.
pub(super) fn check(lock: &Lock, folder: &Path) -> Result<Option<Need>, FetchError> {
    let Ok(text) = fs::read_to_string(folder.join(MANIFEST)) else { return Ok(Some(Need::Absent)) };
    let mut lines = text.lines();
    let is_same_package = lines.next() == Some(first_line(lock).as_str());
    let listed: BTreeMap<&str, &str> =
        lines.filter_map(|line| line.split_once("  ")).map(|(hash, file)| (file, hash)).collect();
    if !is_same_package || listed.len() != lock.schemas + lock.providers + OTHER_FILES {
        return Ok(Some(Need::Absent));
    }

    for (file, expected) in &listed {
        let what = match fs::read(folder.join(file)) {
            Ok(bytes) if hash(&bytes) == *expected => continue,
            Ok(_) => "has changed",
            Err(error) if error.kind() == io::ErrorKind::NotFound => "is missing",
            Err(_) => "cannot be read",
        };
        return Ok(Some(Need::Damaged { file: (*file).to_owned(), what }));
    }

    for name in FOLDERS {
        let subfolder = folder.join(name);
        for entry in fs::read_dir(&subfolder).map_err(FetchError::file("list", &subfolder))? {
            let file = entry.map_err(FetchError::file("list", &subfolder))?.file_name();
            let file = format!("{name}/{}", file.to_string_lossy());
            if file.ends_with(".json") && !listed.contains_key(file.as_str()) {
                return Err(FetchError::Foreign { path: folder.join(file) });
            }
        }
    }
    Ok(None)
}

/// Returns the manifest's first line.
fn first_line(lock: &Lock) -> String {
    format!("{}  {}  {}  {}", lock.sha256.to_ascii_lowercase(), lock.package, lock.version, lock.file)
}

/// Whether the manifest has the lock's hash under a different package name, version or file.
pub(super) fn is_mislabeled(lock: &Lock, folder: &Path) -> bool {
    let Ok(text) = fs::read_to_string(folder.join(MANIFEST)) else { return false };
    let found = text.lines().next().unwrap_or_default();
    let expected = first_line(lock);
    let hash = |line: &str| line.split("  ").next().map(str::to_owned);
    // A bare hash does not identify a package.
    found != expected && found.contains("  ") && hash(found) == hash(&expected)
}

/// Removes the manifest, so that the folder counts as empty until [`Contents::write`].
pub(super) fn invalidate(folder: &Path) -> Result<(), FetchError> {
    let path = folder.join(MANIFEST);
    match fs::remove_file(&path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(FetchError::file("remove", path)(error)),
        _ => Ok(()),
    }
}

/// A manifest under construction.
#[derive(Debug, Default)]
pub(super) struct Contents {
    lines: String,
}

impl Contents {
    /// Records a file. `path` is relative to the folder and separated by `/`.
    pub(super) fn add(&mut self, path: &str, bytes: &[u8]) {
        let _ = writeln!(self.lines, "{}  {path}", hash(bytes));
    }

    pub(super) fn write(self, lock: &Lock, folder: &Path) -> Result<(), FetchError> {
        let path = folder.join(MANIFEST);
        let text = format!("{}\n{}", first_line(lock), self.lines);
        fs::write(&path, text).map_err(FetchError::file("write", path))
    }
}

/// SHA-256 in lowercase hexadecimal digits.
pub(super) fn hash(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}
