//! Records the S3 uploads in progress, so that the next run can remove what a killed process left behind.
//!
//! Each upload has a file, which its process keeps locked. The last complete line is the current entry.

use std::collections::HashSet;
use std::fs::{self, File};
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use serde::{Deserialize, Serialize};

use super::shared::digest;
use super::{Place, files};

/// The upload records of one configured provider.
#[derive(Debug, Default)]
pub struct Uploads {
    /// `None` if the journal is disabled.
    folder: Option<PathBuf>,
    place: Place,
    /// See [`Self::record_owned_write`].
    owned_writes: Mutex<HashSet<String>>,
}

/// The object and the multipart upload that an interrupted upload may leave behind.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Entry {
    pub bucket: String,
    pub key: String,
    /// The write ID in the metadata of the finished object.
    pub write: String,
    /// Whether the key is new and generated, so that no state refers to the object while this entry exists.
    pub is_disposable: bool,
    pub upload_id: Option<String>,
}

/// An entry whose file this process has locked. Dropping it leaves the file to the next run.
#[derive(Debug)]
pub struct Record {
    pub entry: Entry,
    file: Option<(PathBuf, File)>,
}

impl Uploads {
    pub fn new(journal: Option<&Path>, place: &Place) -> Self {
        Self {
            folder: journal.map(|journal| journal.join("uploads")),
            place: place.clone(),
            owned_writes: Mutex::default(),
        }
    }

    /// Whether [`Self::owner`] is unique. Old engines do not send the ID of the provider resource.
    pub fn identifies_stack(&self) -> bool {
        self.place.provider.is_some()
    }

    /// Returns a hash that identifies a resource, also among stacks that have the same name.
    pub fn owner(&self, urn: &str) -> String {
        digest(&[urn, &self.place.provider.clone().unwrap_or_else(|| self.place.key())])
    }

    /// Records that a resource's state lists a write whose object has another owner mark, as after a rename.
    ///
    /// `--replace` shows the provider no state before its Create, so that call can learn it only from an earlier one.
    pub fn record_owned_write(&self, write: &[&str]) {
        let name = digest(write);
        if let Some(folder) = self.owned_writes_folder().filter(|folder| files::create_folder(folder).is_ok()) {
            let _ = files::create(&folder.join(&name));
        }
        self.owned_writes.lock().unwrap_or_else(PoisonError::into_inner).insert(name);
    }

    pub fn is_owned_write(&self, write: &[&str]) -> bool {
        let name = digest(write);
        self.owned_writes.lock().unwrap_or_else(PoisonError::into_inner).contains(&name)
            || self.owned_writes_folder().is_some_and(|folder| folder.join(name).exists())
    }

    /// Undoes [`Self::record_owned_write`] once the write is overwritten or deleted.
    pub fn forget(&self, write: &[&str]) {
        let _ = self.owned_writes_folder().map(|folder| fs::remove_file(folder.join(digest(write))));
    }

    fn owned_writes_folder(&self) -> Option<PathBuf> {
        Some(self.folder.as_ref()?.with_file_name("objects"))
    }

    /// Persists an entry before the first request of its upload.
    pub fn begin(&self, urn: &str, entry: Entry) -> Record {
        let path = self.folder.as_ref().map(|folder| folder.join(format!("{}-{}", self.prefix(urn), entry.write)));
        let file = path.and_then(|path| create_locked(&path).ok().map(|file| (path, file)));
        let mut record = Record { entry, file };
        record.save();
        record
    }

    /// Takes over the records that exited processes left for a resource.
    pub fn abandoned(&self, urn: &str) -> Vec<Record> {
        let Some(Ok(folder)) = self.folder.as_ref().map(fs::read_dir) else { return Vec::new() };
        let prefix = self.prefix(urn);
        let files = folder.flatten().filter(|file| file.file_name().to_string_lossy().starts_with(&prefix));
        files.filter_map(|file| take_over(file.path())).collect()
    }

    fn prefix(&self, urn: &str) -> String {
        digest(&[urn, &self.place.region, &self.place.endpoint])
    }
}

impl Record {
    pub fn save(&mut self) {
        if let (Some((_, file)), Ok(line)) = (&mut self.file, serde_json::to_string(&self.entry)) {
            let _ = file.write_all((line + "\n").as_bytes());
        }
    }

    pub fn remove(self) {
        let Some((path, file)) = self.file else { return };
        // A disposable entry that survived a power failure would make the next run delete an object that is in use.
        if self.entry.is_disposable {
            let _ = file.set_len(0).and_then(|()| file.sync_all());
        }
        drop(file);
        let _ = fs::remove_file(path);
    }
}

fn create_locked(path: &Path) -> io::Result<File> {
    path.parent().map_or(Ok(()), files::create_folder)?;
    drop(files::create(path)?);
    // Windows can neither lock nor truncate an append-only handle.
    let file = File::options().write(true).open(path)?;
    file.lock()?;
    Ok(file)
}

fn take_over(path: PathBuf) -> Option<Record> {
    let mut file = File::options().read(true).write(true).open(&path).ok()?;
    file.try_lock().ok()?;
    let mut lines = String::new();
    file.read_to_string(&mut lines).ok()?;
    let entry = lines.lines().rev().find_map(|line| serde_json::from_str(line).ok())?;
    Some(Record { entry, file: Some((path, file)) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_records_of_ended_uploads_of_the_same_resource_are_taken_over() {
        let folder = tempfile::tempdir().unwrap();
        let uploads = Uploads::new(Some(folder.path()), &Place::default());
        let entry =
            Entry { bucket: "b".into(), key: "k".into(), write: "w".into(), is_disposable: true, upload_id: None };
        let mut running = uploads.begin("urn", entry);
        running.entry.upload_id = Some("id".into());
        running.save();
        assert!(uploads.abandoned("urn").is_empty());
        drop(running);
        assert!(uploads.abandoned("other").is_empty());
        let abandoned = uploads.abandoned("urn").pop().unwrap();
        assert_eq!(abandoned.entry.upload_id.as_deref(), Some("id"));
        abandoned.remove();
        assert_eq!(fs::read_dir(folder.path().join("uploads")).unwrap().count(), 0);
    }
}
