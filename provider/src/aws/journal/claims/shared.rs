//! Passes claims between the provider processes of one run.
//!
//! An entry is deleted by the provider that it names, which after an SDK upgrade is another process than the one that made
//! the claim. Each process appends to a file that it keeps locked. A file without a lock is left over, and is removed.
//! I/O errors only limit a claim to its own process.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::super::files;
use super::super::lock::{Locked, Target};
use super::{Claim, Key, digest};

const EXTENSION: &str = "claims";

/// Whose resources a provider manages. Names repeat across accounts, so a claim must not reach another one.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Caller {
    endpoint: String,
    account: Option<String>,
    credentials: Option<String>,
}

impl Caller {
    /// `credentials` describes their source, for providers that skip the lookup of the account.
    pub(crate) fn new(endpoint: &str, account: Option<&str>, credentials: Option<&str>) -> Self {
        let hash = |text: &str| digest(&[text]);
        Self { endpoint: hash(endpoint), account: account.map(hash), credentials: credentials.map(hash) }
    }

    fn is_same(&self, other: &Self) -> bool {
        self.endpoint == other.endpoint
            && match (&self.account, &other.account) {
                (Some(one), Some(other)) => one == other,
                _ => self.credentials.is_some() && self.credentials == other.credentials,
            }
    }
}

#[derive(Debug)]
pub(super) struct Shared {
    folder: PathBuf,
    /// The start of the names of this run's files.
    run: String,
    caller: Caller,
    /// Created with the first claim.
    own: Option<io::Result<(File, Locked)>>,
    /// How much of each other file has been read.
    offsets: HashMap<PathBuf, u64>,
}

impl Shared {
    pub(super) fn new(folder: PathBuf, engine: &str, caller: Caller) -> Self {
        Self { folder, run: digest(&[engine]), caller, own: None, offsets: HashMap::new() }
    }

    /// Appends a line. The first line of a file is the caller.
    pub(super) fn publish(&mut self, key: &Key, claim: &Claim) {
        if self.own.is_none() {
            // Listing removes the files of killed processes.
            self.running();
            self.own = Some(self.create());
        }
        if let (Some(Ok((file, _))), Ok(line)) = (&mut self.own, serde_json::to_string(&(key, claim))) {
            let _ = file.write_all((line + "\n").as_bytes());
        }
    }

    /// Returns the claims that other processes have published since the last call.
    pub(super) fn receive(&mut self) -> Vec<(Key, Claim)> {
        let of_run =
            |path: &PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(&self.run));
        let paths: Vec<_> = self.running().into_iter().filter(of_run).collect();
        paths.into_iter().filter_map(|path| self.read(path)).flatten().collect()
    }

    fn read(&mut self, path: PathBuf) -> Option<Vec<(Key, Claim)>> {
        let (mut file, mut text) = (File::open(&path).ok()?, String::new());
        let offset = self.offsets.get(&path).copied().unwrap_or_default();
        file.seek(SeekFrom::Start(offset)).ok()?;
        file.read_to_string(&mut text).ok()?;
        let complete = &text[..=text.rfind('\n')?];
        if offset == 0 && !self.caller.is_same(&serde_json::from_str(complete.lines().next()?).ok()?) {
            // A seek to this offset fails, so the file is not read again.
            self.offsets.insert(path, u64::MAX);
            return None;
        }
        self.offsets.insert(path, offset + complete.len() as u64);
        Some(complete.lines().filter_map(|line| serde_json::from_str(line).ok()).collect())
    }

    /// The files of other running processes.
    fn running(&self) -> Vec<PathBuf> {
        let own = self.own.iter().flatten().next().map(|(_, locked)| locked.path.as_path());
        let is_other = |path: &Path| path.extension().is_some_and(|it| it == EXTENSION) && Some(path) != own;
        let paths = fs::read_dir(&self.folder).into_iter().flatten().flatten().map(|entry| entry.path());
        paths
            .filter(|path| is_other(path) && Locked::acquire(path, Target::NATIVE).map(Locked::remove).is_none())
            .collect()
    }

    /// The file gets its name only once it is locked, so that no other process takes it for a leftover.
    fn create(&self) -> io::Result<(File, Locked)> {
        let new = self.folder.join(format!("{}-{}.new", self.run, uuid::Uuid::new_v4().simple()));
        files::create_folder(&self.folder)?;
        let (mut file, lock) = (files::create(&new)?, Target::NATIVE.open(&new)?);
        let _ = lock.try_lock();
        file.write_all((serde_json::to_string(&self.caller)? + "\n").as_bytes())?;
        let path = new.with_extension(EXTENSION);
        fs::rename(&new, &path)?;
        Ok((file, Locked { path, lock }))
    }
}

impl Drop for Shared {
    fn drop(&mut self) {
        if let Some(Ok((file, locked))) = self.own.take() {
            drop(file);
            let _ = locked.remove();
            let _ = fs::remove_dir(&self.folder);
        }
    }
}
