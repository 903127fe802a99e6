//! Reads and renders `cf-schemas/names.lock`.

use std::path::Path;

use anyhow::{Result, anyhow, bail};
use codegen::compat::names::{Forgotten, NameLock};
use codegen::emit::OutputFile;
use sha2::{Digest as _, Sha256};

use super::accepted::RESTORE;
use super::console::counted;
use super::files::read_optional;
use super::inventory;
use super::workspace::{NAMES, Workspace};

/// Reads the checkout's lock. It may be missing only if there is no inventory either.
pub fn read(workspace: &Workspace) -> Result<NameLock> {
    let path = workspace.names();
    if let Some(lock) = read_file(&path)? {
        return Ok(lock);
    }
    if inventory::exists(&workspace.inventory())? {
        bail!("{}: is missing, although names were published; {RESTORE}", path.display());
    }
    Ok(NameLock::default())
}

/// SHA-256 of the lock's file.
pub type Digest = [u8; 32];

/// Hashes the lock file, if it exists, to detect concurrent changes.
pub fn digest(workspace: &Workspace) -> Result<Option<Digest>> {
    Ok(read_optional(&workspace.names())?.map(|text| Sha256::digest(text).into()))
}

/// Reads a lock, or `None` if the file does not exist.
pub fn read_file(path: &Path) -> Result<Option<NameLock>> {
    let Some(text) = read_optional(path)? else { return Ok(None) };
    let lock = NameLock::parse(&text).map_err(|error| {
        anyhow!(
            "{}:{}: {}; restore the file from version control, or fix the line",
            path.display(),
            error.line,
            error.reason
        )
    })?;
    Ok(Some(lock))
}

/// Drops the matching names and returns one message per pattern. Fails if a pattern matches nothing.
pub fn forget(lock: &mut NameLock, patterns: &[String]) -> Result<Vec<String>> {
    let mut lines = Vec::new();
    for pattern in patterns {
        let forgotten = lock.forget(pattern);
        if forgotten.names == 0 {
            bail!(
                "--forget-names {pattern}: no name in {NAMES} matches; write a token as aws-native:s3:Bucket or a \
                 member as aws-native:s3:Bucket.bucketName, with * as a wildcard"
            );
        }
        lines.push(format!("--forget-names {pattern}: {}", describe(&forgotten)));
    }
    Ok(lines)
}

/// Lists the removed names, which are the only real loss: published names are locked again.
fn describe(forgotten: &Forgotten) -> String {
    let names = format!("{} forgotten", counted(forgotten.names, "name"));
    match forgotten.gone.as_slice() {
        [] => format!("{names}, none of which had been removed"),
        gone => format!("{names}, of which {} had been removed: {}", gone.len(), gone.join(", ")),
    }
}

/// Serializes the lock. Fails if the result does not parse, which would break every later run.
pub fn file(lock: &NameLock) -> Result<OutputFile> {
    let text = lock.render();
    if let Err(error) = NameLock::parse(&text) {
        let line = text.lines().nth(error.line.saturating_sub(1)).unwrap_or_default();
        bail!(
            "{NAMES} would have a line that cannot be read: {line:?}: {}; nothing was written. Please report this",
            error.reason
        );
    }
    Ok(OutputFile::new(NAMES.to_owned(), text))
}
