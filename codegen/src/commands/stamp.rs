//! Records a run's inputs and outputs, so that an identical run can be skipped.
//!
//! Files are compared by hash. Hashing is skipped if size, timestamps and inode are unchanged and the file was older
//! than `MIN_AGE` when it was hashed; a younger file could have changed again within one clock tick.
#![allow(clippy::disallowed_methods, reason = "file age needs the system clock")]

use std::collections::BTreeMap;
use std::fs::{self, File, Metadata};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};
use twox_hash::XxHash3_128;

use super::summary::Summary;

/// Path of the stamp in an output folder.
pub const STAMP: &str = "report/.stamp";
/// Stamps of other versions are ignored.
const FORMAT: u32 = 1;

/// Files to fingerprint, by their key in the stamp.
pub type Paths = BTreeMap<String, PathBuf>;
pub type Files = BTreeMap<String, Fingerprint>;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fingerprint {
    /// XXH3 of the contents, or the I/O error kind. It detects edits; downloads are verified with SHA-256 elsewhere.
    hash: String,
    /// File system metadata from before hashing, if it is reliable.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    state: Option<String>,
}

/// The record of a finished run.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stamp {
    format: u32,
    pub options: String,
    pub inputs: Files,
    pub outputs: Files,
    #[serde(rename = "said")]
    pub summary: Summary,
}

impl Stamp {
    pub fn new(options: String, inputs: Files, outputs: Files, summary: Summary) -> Self {
        Self { format: FORMAT, options, inputs, outputs, summary }
    }

    /// Reads the folder's stamp, if it is valid and has this [`FORMAT`].
    pub fn read(folder: &Path) -> Option<Self> {
        let text = fs::read(folder.join(STAMP)).ok()?;
        let stamp: Self = serde_json::from_slice(&text).ok()?;
        (stamp.format == FORMAT).then_some(stamp)
    }

    /// Writes the stamp if it changed.
    pub fn write(&self, folder: &Path) -> Result<()> {
        let text = serde_json::to_vec(self).context("failed to serialize the stamp")?;
        super::files::write_file(&folder.join(STAMP), &text)
    }
}

/// Marks the folder as current for `generated/build.rs`, which compares the stamp's time with those of the inputs.
/// After a run that stored no stamp, this may create an empty one, which [`Stamp::read`] ignores.
pub fn touch(folder: &Path) -> Result<()> {
    let path = folder.join(STAMP);
    let file = File::options().write(true).create(true).truncate(false).open(&path);
    file.and_then(|file| file.set_modified(SystemTime::now()))
        .with_context(|| format!("{}: cannot set its modification time", path.display()))
}

/// Fingerprints files, reusing the hashes in `known` where the metadata matches.
pub fn scan(paths: &Paths, known: &Files) -> Files {
    let entry = |(name, path): (&String, &PathBuf)| (name.clone(), fingerprint_file(path, known.get(name)));
    paths.iter().map(entry).collect()
}

/// Whether both sets have the same files and contents.
pub fn is_same(one: &Files, other: &Files) -> bool {
    let has_same_hashes = |files: &Files| {
        files.values().map(|fingerprint| &fingerprint.hash).eq(other.values().map(|fingerprint| &fingerprint.hash))
    };
    one.keys().eq(other.keys()) && has_same_hashes(one)
}

/// Fingerprints a file that was just written.
pub fn of_contents(contents: &[u8]) -> Fingerprint {
    Fingerprint { hash: format!("{:032x}", XxHash3_128::oneshot(contents)), state: None }
}

fn fingerprint_file(path: &Path, known: Option<&Fingerprint>) -> Fingerprint {
    let now = SystemTime::now();
    let unreadable = |error: io::Error| Fingerprint { hash: error.kind().to_string(), state: None };
    let metadata = match fs::metadata(path) {
        Ok(metadata) => metadata,
        Err(error) => return unreadable(error),
    };
    let state = state(&metadata, now);
    if let Some(known) = known.filter(|known| known.state.is_some() && known.state == state) {
        return known.clone();
    }
    match hash(path) {
        Ok(hash) => Fingerprint { hash, state },
        Err(error) => unreadable(error),
    }
}

fn hash(path: &Path) -> io::Result<String> {
    let (mut file, mut digest, mut buffer) = (File::open(path)?, XxHash3_128::new(), [0; 1 << 14]);
    loop {
        match file.read(&mut buffer)? {
            0 => return Ok(format!("{:032x}", digest.finish_128())),
            count => digest.write(buffer.get(..count).unwrap_or_default()),
        }
    }
}

/// Summarizes a file's metadata if the file is old enough.
#[cfg(unix)]
fn state(metadata: &Metadata, now: SystemTime) -> Option<String> {
    use std::os::unix::fs::MetadataExt;
    use std::time::Duration;

    /// The timestamp resolution of the coarsest file systems.
    const MIN_AGE: Duration = Duration::from_secs(2);

    let seconds = |time: i64| u64::try_from(time).ok().map(Duration::from_secs);
    let last = seconds(metadata.mtime().max(metadata.ctime()))?;
    let limit = now.duration_since(SystemTime::UNIX_EPOCH).ok()?.checked_sub(MIN_AGE)?;
    let parts = [metadata.mtime(), metadata.mtime_nsec(), metadata.ctime(), metadata.ctime_nsec()];
    let numbers = [metadata.len(), metadata.dev(), metadata.ino()];
    (last < limit).then(|| format!("{parts:?} {numbers:?}"))
}

/// Other platforms expose too little metadata.
#[cfg(not(unix))]
fn state(_metadata: &Metadata, _now: SystemTime) -> Option<String> {
    None
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    fn paths(folder: &Path) -> Paths {
        [("a".to_owned(), folder.join("a"))].into()
    }

    #[test]
    fn files_are_compared_by_content() {
        let folder = tempfile::tempdir().unwrap();
        let paths = paths(folder.path());
        let absent = scan(&paths, &Files::new());
        fs::write(&paths["a"], "one").unwrap();
        let one = scan(&paths, &absent);
        fs::write(&paths["a"], "two").unwrap();
        let two = scan(&paths, &one);
        fs::write(&paths["a"], "one").unwrap();
        assert!(is_same(&one, &scan(&paths, &two)), "rewritten with the same contents");
        assert!(!is_same(&absent, &one) && !is_same(&one, &two) && !is_same(&one, &Files::new()));
        fs::remove_file(&paths["a"]).unwrap();
        fs::create_dir(&paths["a"]).unwrap();
        assert!(!is_same(&one, &scan(&paths, &one)), "a folder in place of the file");
    }

    #[test]
    fn recent_file_is_rehashed() {
        let folder = tempfile::tempdir().unwrap();
        let paths = paths(folder.path());
        fs::write(&paths["a"], "one").unwrap();
        let fingerprint = scan(&paths, &Files::new());
        assert_eq!(fingerprint["a"].state, None);
        // Same size, and perhaps within the same tick of the clock.
        fs::write(&paths["a"], "two").unwrap();
        assert!(!is_same(&fingerprint, &scan(&paths, &fingerprint)));
    }

    #[cfg(unix)]
    #[test]
    fn state_of_old_file_changes_when_it_is_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a");
        fs::write(&path, "one").unwrap();
        let later = SystemTime::now() + std::time::Duration::from_secs(60);
        let known = state(&fs::metadata(&path).unwrap(), later);
        assert!(known.is_some(), "an old file has a state");
        assert_eq!(known, state(&fs::metadata(&path).unwrap(), later), "a state that is relied on");
        // Replaced by another file of the same size and the same time of modification.
        let time = fs::metadata(&path).unwrap().modified().unwrap();
        let other = folder.path().join("b");
        fs::write(&other, "two").unwrap();
        File::options().write(true).open(&other).unwrap().set_modified(time).unwrap();
        fs::rename(&other, &path).unwrap();
        assert_ne!(known, state(&fs::metadata(&path).unwrap(), later), "another file");
    }

    #[test]
    fn other_stamp_versions_are_ignored() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("report")).unwrap();
        assert_eq!(Stamp::read(folder.path()), None);
        let mut stamp = Stamp::new("options".to_owned(), Files::new(), Files::new(), Summary::default());
        stamp.write(folder.path()).unwrap();
        assert_eq!(Stamp::read(folder.path()).as_ref(), Some(&stamp));
        stamp.format += 1;
        stamp.write(folder.path()).unwrap();
        assert_eq!(Stamp::read(folder.path()), None);
        fs::write(folder.path().join(STAMP), "{").unwrap();
        assert_eq!(Stamp::read(folder.path()), None);
    }
}
