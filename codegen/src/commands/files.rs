//! File system helpers that treat a missing path as empty.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// Maps "not found" to `None`, and adds the path and `action` to any other error.
pub fn optional<T>(result: io::Result<T>, action: &str, path: &Path) -> Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some).with_context(|| format!("{}: cannot {action}", path.display())),
    }
}

pub fn read_optional(path: &Path) -> Result<Option<String>> {
    optional(fs::read_to_string(path), "read", path)
}

/// Returns the sorted entries of a folder.
pub fn list_folder(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = optional(entries, "list", folder)?.unwrap_or_default();
    paths.sort();
    Ok(paths)
}

pub fn remove_file(path: &Path) -> Result<()> {
    optional(fs::remove_file(path), "remove", path).map(drop)
}

pub fn remove_folder(path: &Path) -> Result<()> {
    optional(fs::remove_dir_all(path), "remove", path).map(drop)
}
