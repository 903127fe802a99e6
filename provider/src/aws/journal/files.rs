//! The journal's files: one for each process that has something to keep, of lines that are only ever appended.
//!
//! A line is one write, so that the end of the process at any moment leaves whole lines and at most a part of the last
//! one. It is not forced to the disk: the end of a process is survived, that of the machine's power is not promised.
//! A process holds a lock on its file for as long as it lives; the next one takes over the files of the dead.
//! A file in an unknown format belongs to another version of the provider, and stays until it expires.

use std::fs::{self, File};
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use uuid::Uuid;

use super::entry::{LIFETIME, Line};
use super::location::KEY_LENGTH;
use super::lock::{self, Locked, Target};

/// The ending of files with lines.
const LINES: &str = "jsonl";
/// The ending of a file that is not locked yet.
const PART: &str = "part";
/// An unfinished file that is older than this is nobody's any more.
const ABANDONED: u64 = 60;
/// No file is read further; a thousand creations take a hundredth of it.
const LARGEST: u64 = 64 * 1024 * 1024;

/// The files that a program has in a folder, one of which is written.
#[derive(Debug)]
pub(super) struct Files {
    folder: PathBuf,
    /// What their names begin with.
    key: String,
    own: Option<(File, Locked)>,
    lock_target: Target,
    /// The last line was not written whole (a full disk, say).
    torn: bool,
}

/// What the files say.
#[derive(Debug, Default)]
pub(super) struct Found {
    /// The lines of processes that are dead, in the order of their times.
    pub(super) dead: Vec<Line>,
    /// The lines of running processes, and the readable lines of files in an unknown format.
    pub(super) living: Vec<Line>,
    /// The files of the dead, to be removed once their lines are kept elsewhere.
    pub(super) left: Vec<Locked>,
}

impl Files {
    pub(super) fn new(folder: PathBuf, key: String) -> Self {
        Self { folder, key, own: None, lock_target: Target::NATIVE, torn: false }
    }

    /// Reads what there is. Files that are too old are removed.
    pub(super) fn read(&self, now: Duration) -> Found {
        let mut moved = false;
        let found = self.scan(now, &mut moved);
        if !moved {
            return found;
        }
        drop(found);
        self.scan(now, &mut moved)
    }

    /// Lists and reads the files once. Sets `moved` if another process took over a listed file in the meantime.
    fn scan(&self, now: Duration, moved: &mut bool) -> Found {
        let mut found = Found::default();
        let Ok(folder) = fs::read_dir(&self.folder) else { return found };
        // A pipe or a device would never come to an end.
        let is_file = |file: &fs::DirEntry| file.file_type().is_ok_and(|kind| kind.is_file());
        for file in folder.flatten().filter(is_file) {
            let (path, name, age) = (file.path(), file.file_name(), age(&file, now));
            // The folder may be one that the user keeps other things in.
            let Some((key, ending)) = name.to_str().and_then(parts) else { continue };
            if age >= if ending == PART { ABANDONED } else { LIFETIME } {
                let _ = fs::remove_file(&path);
                continue;
            }
            if key != self.key || ending != LINES {
                continue;
            }
            let locked = Locked::acquire(&path, self.lock_target);
            match (read(&path), locked) {
                (Ok(text), Some(locked)) if !Line::has_unknown_format(&text) => {
                    found.dead.extend(Line::all(&text));
                    found.left.push(locked);
                }
                (Ok(text), _) => found.living.extend(Line::all(&text)),
                (Err(error), _) => *moved |= error.kind() == io::ErrorKind::NotFound,
            }
        }
        found.dead.sort_by_key(|line| line.time);
        found.living.sort_by_key(|line| line.time);
        found
    }

    /// Appends lines to the file of this process, which comes into being with the first.
    pub(super) fn append(&mut self, lines: &[Line]) -> io::Result<()> {
        if lines.is_empty() {
            return Ok(());
        }
        if self.own.is_none() {
            self.own = Some(self.begin()?);
        }
        let mut text = Vec::with_capacity(512);
        if self.torn {
            // The beginning of a line must not spoil the next one.
            text.push(b'\n');
        }
        lines.iter().for_each(|line| line.write(&mut text));
        let Some((file, _)) = &mut self.own else { return Ok(()) };
        let written = file.write_all(&text);
        self.torn = written.is_err();
        written
    }

    /// Removes the file of this process; the next line begins another.
    pub(super) fn remove(&mut self) -> io::Result<()> {
        let Some((file, locked)) = self.own.take() else { return Ok(()) };
        self.torn = false;
        drop(file);
        locked.remove()
    }

    /// A file that is locked before anybody can see it.
    fn begin(&self) -> io::Result<(File, Locked)> {
        let name = format!("{}-{}", self.key, Uuid::new_v4().simple());
        let part = self.folder.join(format!("{name}.{PART}"));
        let file = match create(&part) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                create_folder(&self.folder)?;
                create(&part)?
            }
            other => other?,
        };
        let lock = self.lock_target.open(&part)?;
        // On a file system without locks, other processes cannot lock the file either, so they only read it.
        let _ = lock.try_lock();
        let path = self.folder.join(format!("{name}.{LINES}"));
        fs::rename(&part, &path).inspect_err(|_| {
            let _ = fs::remove_file(&part);
        })?;
        Ok((file, Locked { path, lock }))
    }
}

/// Key and ending of a name that [`Files::begin`] gives; none for other names.
fn parts(name: &str) -> Option<(&str, &str)> {
    let (stem, ending) = name.split_once('.')?;
    let (key, unique) = stem.split_once('-')?;
    let is_hex = |text: &str, length| text.len() == length && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    (is_hex(key, KEY_LENGTH) && is_hex(unique, 32) && matches!(ending, LINES | PART | lock::EXTENSION))
        .then_some((key, ending))
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    let mut text = Vec::new();
    File::open(path)?.take(LARGEST).read_to_end(&mut text)?;
    Ok(text)
}

/// How old a file is in seconds; 0 when the system does not say.
fn age(file: &fs::DirEntry, now: Duration) -> u64 {
    let written = file.metadata().and_then(|facts| facts.modified()).ok();
    let written = written.and_then(|time| time.duration_since(UNIX_EPOCH).ok());
    written.map_or(0, |written| now.saturating_sub(written).as_secs())
}

#[cfg(unix)]
fn create(path: &Path) -> io::Result<File> {
    use std::os::unix::fs::OpenOptionsExt as _;
    File::options().append(true).create_new(true).mode(0o600).open(path)
}

#[cfg(not(unix))]
fn create(path: &Path) -> io::Result<File> {
    File::options().append(true).create_new(true).open(path)
}

#[cfg(unix)]
fn create_folder(path: &Path) -> io::Result<()> {
    use std::os::unix::fs::DirBuilderExt as _;
    fs::DirBuilder::new().recursive(true).mode(0o700).create(path)
}

#[cfg(not(unix))]
fn create_folder(path: &Path) -> io::Result<()> {
    fs::create_dir_all(path)
}

#[cfg(test)]
mod tests;
