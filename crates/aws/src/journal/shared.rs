//! Passes claims between the provider processes of one run.
//!
//! An entry is deleted by the provider that it names, which after an SDK upgrade is another process than the one that made
//! the claim. Each process appends to a file that it keeps locked. A file without a lock is left over, and is removed.
//! The files are in the journal's folder, or in the temporary one if that is off or not writable.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

use super::files;
use super::lock::{Locked, Target};

const EXTENSION: &str = "claims";

/// Whose resources a provider manages. Names repeat across accounts, so a claim must not reach another one.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Caller {
    endpoint: String,
    account: Option<String>,
    credentials: Option<String>,
}

impl Caller {
    /// `credentials` describes their source, for providers that skip the lookup of the account.
    pub fn new(endpoint: &str, account: Option<&str>, credentials: &str) -> Self {
        let hash = |text: &str| digest(&[text]);
        Self { endpoint: hash(endpoint), account: account.map(hash), credentials: Some(hash(credentials)) }
    }

    /// The caller of the lines that are meant for every process. No provider has it.
    pub fn any() -> Self {
        Self { endpoint: String::new(), account: Some(String::new()), credentials: None }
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
pub struct Shared {
    journal: Option<PathBuf>,
    temporary: PathBuf,
    /// The start of the names of this run's files.
    run: String,
    caller: Caller,
    /// Created with the first claim.
    own: Option<io::Result<(File, Locked)>>,
    /// How much of each other file has been read.
    offsets: HashMap<PathBuf, u64>,
}

impl Shared {
    pub fn new(journal: Option<PathBuf>, engine: &str, caller: Caller) -> Self {
        let run = digest(&[engine]);
        let temporary = std::env::temp_dir().join(format!("pulumi-aws-native-{run}"));
        Self { journal, temporary, run, caller, own: None, offsets: HashMap::new() }
    }

    /// Records the result of a late lookup, which must precede the first claim.
    pub fn set_account(&mut self, account: &str) {
        self.caller.account = Some(digest(&[account]));
    }

    /// Appends a line, and returns whether that succeeded.
    pub fn publish(&mut self, line: &impl Serialize) -> bool {
        let line = serde_json::to_string(line).ok();
        self.file().zip(line).is_some_and(|(file, line)| file.write_all((line + "\n").as_bytes()).is_ok())
    }

    /// This process's file, whose first line is the caller.
    pub fn file(&mut self) -> Option<&mut File> {
        if self.own.is_none() {
            // Listing removes the files of killed processes.
            self.running();
            let in_journal = self.journal.as_ref().and_then(|folder| self.create(folder).ok());
            self.own = Some(in_journal.map_or_else(|| self.create(&self.temporary), Ok));
        }
        self.own.iter_mut().flatten().next().map(|(file, _)| file)
    }

    /// Returns the lines that other processes have published since the last call.
    pub fn receive<T: DeserializeOwned>(&mut self) -> Vec<T> {
        let of_run =
            |path: &PathBuf| path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(&self.run));
        let paths: Vec<_> = self.running().into_iter().filter(of_run).collect();
        paths.into_iter().filter_map(|path| self.read(path)).flatten().collect()
    }

    fn read<T: DeserializeOwned>(&mut self, path: PathBuf) -> Option<Vec<T>> {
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
        let folders = self.journal.iter().chain(make_private(&self.temporary).is_ok().then_some(&self.temporary));
        let paths = folders.flat_map(fs::read_dir).flatten().flatten().map(|entry| entry.path());
        paths
            .filter(|path| is_other(path) && Locked::acquire(path, Target::NATIVE).map(Locked::remove).is_none())
            .collect()
    }

    /// The file gets its name only once it is locked, so that no other process takes it for a leftover.
    fn create(&self, folder: &Path) -> io::Result<(File, Locked)> {
        let new = folder.join(format!("{}-{}.new", self.run, uuid::Uuid::new_v4().simple()));
        files::create_folder(folder).and_then(|()| make_private(folder))?;
        let (mut file, lock) = (files::create(&new)?, Target::NATIVE.open(&new)?);
        let _ = lock.try_lock();
        file.write_all((serde_json::to_string(&self.caller)? + "\n").as_bytes())?;
        let path = new.with_extension(EXTENSION);
        fs::rename(&new, &path)?;
        Ok((file, Locked { path, lock }))
    }
}

/// Fails for another user's folder, whose claims must not count.
fn make_private(folder: &Path) -> io::Result<()> {
    #[cfg(unix)]
    fs::set_permissions(folder, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
    fs::symlink_metadata(folder)?.is_dir().then_some(()).ok_or_else(|| io::ErrorKind::NotADirectory.into())
}

impl Drop for Shared {
    fn drop(&mut self) {
        if let Some(Ok((file, locked))) = self.own.take() {
            drop(file);
            let folder = locked.path.parent().map(Path::to_owned);
            let _ = locked.remove();
            let _ = folder.map(fs::remove_dir);
        }
    }
}

pub fn digest(parts: &[&str]) -> String {
    hex::encode(&Sha256::digest(parts.join("\0"))[..16])
}
