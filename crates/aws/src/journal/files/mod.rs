//! Append-only journal files, one per process.
//!
//! Each append is a single write, so a kill can tear only the last line. Files are not synced: they survive a crash of
//! the process, but not necessarily a power loss. A process locks its file while it runs, and a later process takes
//! over unlocked files. A file in an unknown format belongs to another provider version and stays until it expires.

use std::fs::{self, File};
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use uuid::Uuid;

use super::entry::{LIFETIME, Line};
use super::location::KEY_LENGTH;
use super::lock::{self, Locked, Target};

const JOURNAL_EXTENSION: &str = "jsonl";
/// The extension of a new file until it is locked.
const TEMP_EXTENSION: &str = "part";
const TEMP_FILE_TTL_SECS: u64 = 60;
/// The limit for reading one file. A create writes a few lines, typically of less than a kilobyte each.
const MAX_FILE_BYTES: u64 = 64 * 1024 * 1024;

/// One program's journal files in a directory.
#[derive(Debug)]
pub(super) struct Files {
    folder: PathBuf,
    /// The file name prefix.
    key: String,
    /// Another prefix whose files are read and taken over.
    former_key: Option<String>,
    own: Option<(File, Locked)>,
    lock_target: Target,
    /// Whether the last write failed partway, for example on a full disk.
    torn: bool,
}

/// The contents of the journal files.
#[derive(Debug, Default)]
pub(super) struct Scan {
    /// The lines of exited processes, sorted by time.
    pub(super) exited: Vec<Line>,
    /// The lines of running processes, and the readable lines of files in an unknown format.
    pub(super) running: Vec<Line>,
    /// The files of exited processes, to remove once their lines are copied.
    pub(super) abandoned: Vec<Locked>,
}

impl Files {
    pub(super) fn new(folder: PathBuf, key: String) -> Self {
        Self { folder, key, former_key: None, own: None, lock_target: Target::NATIVE, torn: false }
    }

    pub(super) fn also_reading(self, former_key: String) -> Self {
        Self { former_key: Some(former_key), ..self }
    }

    /// Reads this program's files, and removes the expired files of any program.
    pub(super) fn read(&self, now: Duration) -> Scan {
        let mut moved = false;
        let found = self.scan(now, &mut moved);
        if !moved {
            return found;
        }
        // Release the locks of the first scan, then look for the file that the lines were moved to.
        drop(found);
        self.scan(now, &mut moved)
    }

    /// Lists and reads the files once. Sets `moved` if another process took over a listed file in the meantime.
    fn scan(&self, now: Duration, moved: &mut bool) -> Scan {
        let mut found = Scan::default();
        let Ok(folder) = fs::read_dir(&self.folder) else { return found };

        // Reading a pipe or device could block forever.
        let is_file = |file: &fs::DirEntry| file.file_type().is_ok_and(|kind| kind.is_file());
        for file in folder.flatten().filter(is_file) {
            let (path, name, age) = (file.path(), file.file_name(), age(&file, now));
            // The directory may contain unrelated files.
            let Some((key, extension)) = name.to_str().and_then(parts) else { continue };
            if age >= if extension == TEMP_EXTENSION { TEMP_FILE_TTL_SECS } else { LIFETIME } {
                let _ = fs::remove_file(&path);
                continue;
            }
            if (key != self.key && Some(key) != self.former_key.as_deref()) || extension != JOURNAL_EXTENSION {
                continue;
            }

            let locked = Locked::acquire(&path, self.lock_target);
            match (read(&path).map(|text| Line::all(&text)), locked) {
                (Ok((lines, false)), Some(locked)) => {
                    found.exited.extend(lines);
                    found.abandoned.push(locked);
                }
                (Ok((lines, _)), _) => found.running.extend(lines),
                (Err(error), _) => *moved |= error.kind() == io::ErrorKind::NotFound,
            }
        }

        found.exited.sort_by_key(|line| line.time);
        found.running.sort_by_key(|line| line.time);
        found
    }

    /// Appends to this process's file, creating it if necessary.
    pub(super) fn append(&mut self, lines: &[Line]) -> io::Result<()> {
        if lines.is_empty() {
            return Ok(());
        }
        if self.own.is_none() {
            self.own = Some(self.create_locked()?);
        }
        let mut text = Vec::with_capacity(512);
        if self.torn {
            // Terminate the torn line so that it does not corrupt the next one.
            text.push(b'\n');
        }
        lines.iter().for_each(|line| line.write(&mut text));
        let Some((file, _)) = &mut self.own else { return Ok(()) };
        let written = file.write_all(&text);
        self.torn = written.is_err();
        written
    }

    /// Removes this process's file. The next append creates a new one.
    pub(super) fn remove(&mut self) -> io::Result<()> {
        let Some((file, locked)) = self.own.take() else { return Ok(()) };
        self.torn = false;
        drop(file);
        locked.remove()
    }

    /// Creates a file, locking it before it becomes visible to other processes.
    fn create_locked(&self) -> io::Result<(File, Locked)> {
        let name = format!("{}-{}", self.key, Uuid::new_v4().simple());
        let temp_path = self.folder.join(format!("{name}.{TEMP_EXTENSION}"));
        let file = match create(&temp_path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                create_folder(&self.folder)?;
                create(&temp_path)?
            }
            other => other?,
        };
        let lock = self.lock_target.open(&temp_path)?;
        // On a file system without locks, other processes cannot lock the file either, so they only read it.
        let _ = lock.try_lock();
        let path = self.folder.join(format!("{name}.{JOURNAL_EXTENSION}"));
        fs::rename(&temp_path, &path).inspect_err(|_| {
            let _ = fs::remove_file(&temp_path);
        })?;
        Ok((file, Locked { path, lock }))
    }
}

/// Returns the key and extension of a journal file name.
fn parts(name: &str) -> Option<(&str, &str)> {
    let (stem, extension) = name.split_once('.')?;
    let (key, unique) = stem.split_once('-')?;
    let is_hex = |text: &str, length| text.len() == length && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    (is_hex(key, KEY_LENGTH)
        && is_hex(unique, 32)
        && matches!(extension, JOURNAL_EXTENSION | TEMP_EXTENSION | lock::EXTENSION))
    .then_some((key, extension))
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    let mut text = Vec::new();
    File::open(path)?.take(MAX_FILE_BYTES).read_to_end(&mut text)?;
    Ok(text)
}

/// Returns a file's age in seconds, or 0 if unknown.
fn age(file: &fs::DirEntry, now: Duration) -> u64 {
    let modified = file.metadata().and_then(|metadata| metadata.modified()).ok();
    let modified = modified.and_then(|time| time.duration_since(UNIX_EPOCH).ok());
    modified.map_or(0, |modified| now.saturating_sub(modified).as_secs())
}

#[cfg(unix)]
pub(super) fn create(path: &Path) -> io::Result<File> {
    use std::os::unix::fs::OpenOptionsExt as _;
    File::options().append(true).create_new(true).mode(0o600).open(path)
}

#[cfg(not(unix))]
pub(super) fn create(path: &Path) -> io::Result<File> {
    File::options().append(true).create_new(true).open(path)
}

#[cfg(unix)]
pub(super) fn create_folder(path: &Path) -> io::Result<()> {
    use std::os::unix::fs::DirBuilderExt as _;
    fs::DirBuilder::new().recursive(true).mode(0o700).create(path)
}

#[cfg(not(unix))]
pub(super) fn create_folder(path: &Path) -> io::Result<()> {
    fs::create_dir_all(path)
}

#[cfg(test)]
mod tests;
