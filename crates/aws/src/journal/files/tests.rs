//! Locking, expiry and damage of journal files.
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]
use super::*;

fn line(time: u64, urn: &str) -> Line {
    Line::gone(time, urn.to_owned())
}

const KEY: &str = "0123456789abcdef01234567";
const FILES_PER_JOURNAL: usize = match Target::NATIVE {
    Target::Journal => 1,
    Target::Separate => 2,
};

fn files(folder: &Path) -> Files {
    Files::new(folder.to_owned(), KEY.to_owned())
}

/// Returns a valid journal file name.
fn name(unique: u8, extension: &str) -> String {
    format!("{KEY}-{unique:032x}.{extension}")
}

fn times(lines: &[Line]) -> Vec<u64> {
    lines.iter().map(|line| line.time).collect()
}

#[test]
fn lines_persist_with_owner_only_permissions() {
    let home = tempfile::tempdir().unwrap();
    let folder = home.path().join("a").join("b");
    let mut first = files(&folder);
    assert!(first.read(Duration::ZERO).exited.is_empty());
    first.append(&[line(3, "a"), line(1, "b")]).unwrap();
    first.append(&[line(2, "c")]).unwrap();
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = |path: &Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
        assert_eq!((mode(&folder), mode(&first.own.as_ref().unwrap().1.path)), (0o700, 0o600));
    }
    // A running process's lines are read but not taken over.
    let found = files(&folder).read(Duration::ZERO);
    assert_eq!((times(&found.running), times(&found.exited), found.abandoned.len()), (vec![1, 2, 3], vec![], 0));
    drop(first);
    let found = files(&folder).read(Duration::ZERO);
    assert_eq!((times(&found.running), times(&found.exited), found.abandoned.len()), (vec![], vec![1, 2, 3], 1));
    // Another program's files are ignored.
    assert!(Files::new(folder, "other".to_owned()).read(Duration::ZERO).exited.is_empty());
}

#[test]
fn a_separate_lock_file_protects_a_running_process() {
    let home = tempfile::tempdir().unwrap();
    let process = || Files { lock_target: Target::Separate, ..files(home.path()) };
    let mut running = process();
    running.append(&[line(1, "a")]).unwrap();
    File::open(&running.own.as_ref().unwrap().1.path).unwrap().try_lock().unwrap();
    let found = process().read(Duration::ZERO);
    assert_eq!((times(&found.running), found.abandoned.len()), (vec![1], 0));
    drop(running);
    let mut found = process().read(Duration::ZERO);
    assert_eq!(times(&found.exited), [1]);
    assert!(process().read(Duration::ZERO).abandoned.is_empty(), "only one process takes a file over");
    found.abandoned.pop().unwrap().remove().unwrap();
    assert_eq!(fs::read_dir(home.path()).unwrap().count(), 0);
}

#[test]
fn unneeded_file_is_removed() {
    let home = tempfile::tempdir().unwrap();
    let mut own = files(home.path());
    let count = || fs::read_dir(home.path()).unwrap().count();
    own.remove().unwrap();
    own.append(&[]).unwrap();
    assert_eq!(count(), 0);
    for _ in 0..2 {
        own.append(&[line(1, "a")]).unwrap();
        assert_eq!(count(), FILES_PER_JOURNAL);
        own.remove().unwrap();
        assert_eq!(count(), 0);
    }
}

#[cfg(unix)]
#[test]
fn only_files_are_opened() {
    let home = tempfile::tempdir().unwrap();
    // A symlink to an endless device, a socket and a directory.
    std::os::unix::fs::symlink("/dev/zero", home.path().join(name(1, JOURNAL_EXTENSION))).unwrap();
    let _socket = std::os::unix::net::UnixListener::bind(home.path().join(name(2, JOURNAL_EXTENSION))).unwrap();
    fs::create_dir(home.path().join(name(3, JOURNAL_EXTENSION))).unwrap();
    let found = files(home.path()).read(Duration::ZERO);
    assert_eq!((found.exited.len(), found.running.len(), found.abandoned.len()), (0, 0, 0));
}

#[test]
fn expired_files_are_removed() {
    let home = tempfile::tempdir().unwrap();
    files(home.path()).append(&[line(1, "a")]).unwrap();
    let others = ["x.part", "data.jsonl", "y.txt", "z", &format!("{KEY}.jsonl"), &format!("{KEY}-1.part")];
    for name in others.into_iter().chain([name(1, TEMP_EXTENSION).as_str()]) {
        fs::write(home.path().join(name), "").unwrap();
    }
    let now = crate::clock::now();
    let abandoned = |later: u64| {
        let found = files(home.path()).read(now + Duration::from_secs(later)).exited.len();
        (found, fs::read_dir(home.path()).unwrap().count())
    };
    // Unrelated files are preserved regardless of age.
    assert_eq!(abandoned(0), (1, others.len() + FILES_PER_JOURNAL + 1));
    assert_eq!(abandoned(TEMP_FILE_TTL_SECS + 5), (1, others.len() + FILES_PER_JOURNAL));
    assert_eq!(abandoned(LIFETIME + 5), (0, others.len()));
    // Setting the clock back expires nothing.
    files(home.path()).append(&[line(1, "a")]).unwrap();
    assert_eq!(files(home.path()).read(Duration::ZERO).exited.len(), 1);
}

#[test]
fn torn_line_does_not_corrupt_the_next() {
    let home = tempfile::tempdir().unwrap();
    let mut own = files(home.path());
    own.append(&[line(1, "a")]).unwrap();
    own.own.as_mut().unwrap().0.write_all(b"{\"time\":2,").unwrap();
    own.torn = true;
    own.append(&[line(3, "c")]).unwrap();
    own.append(&[line(4, "d")]).unwrap();
    drop(own);
    assert_eq!(times(&files(home.path()).read(Duration::ZERO).exited), [1, 3, 4]);
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_noticed() {
    let home = tempfile::tempdir().unwrap();
    let mut own = files(home.path());
    let full = File::options().append(true).open("/dev/full").unwrap();
    own.own = Some((full, own.create_locked().unwrap().1));
    assert!(own.append(&[line(1, "a")]).is_err() && own.torn);
}
