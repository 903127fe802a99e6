//! Resolves a requested version to new pins.

use std::fs;
use std::path::Path;
use std::str::FromStr;

use super::contents::{FOLDERS, hash};
use super::lock::{Lock, is_plain};
use super::source::{is_in_folder, json_entries, open_archive};
use super::{FetchError, download, npm};

/// A requested version of the schema package.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Version {
    /// The newest release.
    Latest,
    /// A specific release.
    Exact(String),
}

impl FromStr for Version {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "latest" => Ok(Self::Latest),
            _ if text.starts_with(|c: char| c.is_ascii_digit()) && is_plain(text) => Ok(Self::Exact(text.to_owned())),
            _ => Err("expected `latest` or a version such as 1.58.0"),
        }
    }
}

/// Downloads `version` of the schemas and the documentation into the cache `folder`, and returns the lock that pins them.
///
/// The two packages have unrelated versions. The documentation moves to its newest release if the schemas move.
///
/// # Errors
///
/// Fails if a download fails, or if a version that `current` pins now has different contents.
pub fn resolve(current: &Lock, version: &Version, folder: &Path) -> Result<Lock, FetchError> {
    let mut lock = download::with_scratch_folder(&folder.join("partial"), |scratch| {
        let lock = resolve_schemas(current, version, scratch)?;
        let archive = folder.join(download::ARCHIVE);
        fs::rename(scratch.join(&lock.file), &archive).map_err(FetchError::file("replace", &archive))?;
        download::unpack(&lock, &archive, folder).map(|()| lock)
    })?;
    match &current.documentation {
        Some(pinned) if lock.version == current.version => drop(npm::ensure(pinned, folder, || ())?),
        Some(pinned) => lock.documentation = Some(npm::resolve_latest(pinned, folder)?),
        None => {}
    }
    Ok(lock)
}

fn resolve_schemas(current: &Lock, version: &Version, scratch: &Path) -> Result<Lock, FetchError> {
    let requirement = match version {
        Version::Latest => current.package.clone(),
        Version::Exact(version) => format!("{}=={version}", current.package),
    };
    download::download(&requirement, scratch)?;
    // A wheel is named NAME-VERSION-TAGS.whl, with underscores for the dashes in NAME.
    let file = download::names_in(scratch);
    let version = file.strip_suffix(".whl").filter(|stem| is_plain(stem)).and_then(|stem| stem.split('-').nth(1));
    let Some(version) = version.map(str::to_owned) else {
        return Err(FetchError::Pip { requirement, output: format!("expected one wheel, found {file}") });
    };
    let path = scratch.join(&file);
    let sha256 = hash(&fs::read(&path).map_err(FetchError::file("read", &path))?);
    if version == current.version && !sha256.eq_ignore_ascii_case(&current.sha256) {
        return Err(FetchError::Hash { file, expected: current.sha256.clone(), found: sha256 });
    }
    let entries = json_entries(&open_archive(&path)?, &path)?;
    let [schemas, providers] = FOLDERS.map(|name| entries.iter().filter(|entry| is_in_folder(entry, name)).count());
    if schemas == 0 {
        return Err(FetchError::Pip { requirement, output: format!("{file} has no schemas/resources/*.json") });
    }
    Ok(Lock { version, file, sha256, schemas, providers, ..current.clone() })
}
