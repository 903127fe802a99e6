//! Locking, expiry and damage of journal files.
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]
use super::*;

fn line(time: u64, urn: &str) -> Line {
    Line::gone(time, urn.to_owned())
}

const KEY: &str = "0123456789abcdef01234567";

fn files(folder: &Path) -> Files {
    Files::new(folder.to_owned(), KEY.to_owned())
}

/// A name like those of our files.
fn name(unique: u8, ending: &str) -> String {
    format!("{KEY}-{unique:032x}.{ending}")
}

fn times(lines: &[Line]) -> Vec<u64> {
    lines.iter().map(|line| line.time).collect()
}

#[test]
fn lines_outlive_their_process_and_belong_to_the_user_alone() {
    let home = tempfile::tempdir().unwrap();
    let folder = home.path().join("a").join("b");
    let mut first = files(&folder);
    assert!(first.read(Duration::ZERO).dead.is_empty());
    first.append(&[line(3, "a"), line(1, "b")]).unwrap();
    first.append(&[line(2, "c")]).unwrap();
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = |path: &Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
        assert_eq!((mode(&folder), mode(&first.own.as_ref().unwrap().1.path)), (0o700, 0o600));
    }
    // As long as the process lives, its lines are seen and left alone.
    let found = files(&folder).read(Duration::ZERO);
    assert_eq!((times(&found.living), times(&found.dead), found.left.len()), (vec![1, 2, 3], vec![], 0));
    drop(first);
    let found = files(&folder).read(Duration::ZERO);
    assert_eq!((times(&found.living), times(&found.dead), found.left.len()), (vec![], vec![1, 2, 3], 1));
    // Another program's are not looked at.
    assert!(Files::new(folder, "other".to_owned()).read(Duration::ZERO).dead.is_empty());
}

#[test]
fn k20_a_separate_lock_file_protects_a_running_process() {
    let home = tempfile::tempdir().unwrap();
    let process = || Files { lock_target: Target::Separate, ..files(home.path()) };
    let mut running = process();
    running.append(&[line(1, "a")]).unwrap();
    File::open(&running.own.as_ref().unwrap().1.path).unwrap().try_lock().unwrap();
    let found = process().read(Duration::ZERO);
    assert_eq!((times(&found.living), found.left.len()), (vec![1], 0));
    drop(running);
    let mut found = process().read(Duration::ZERO);
    assert_eq!(times(&found.dead), [1]);
    assert!(process().read(Duration::ZERO).left.is_empty(), "only one process takes a file over");
    found.left.pop().unwrap().remove().unwrap();
    assert_eq!(fs::read_dir(home.path()).unwrap().count(), 0);
}

#[test]
fn a_file_that_is_not_needed_goes() {
    let home = tempfile::tempdir().unwrap();
    let mut own = files(home.path());
    let count = || fs::read_dir(home.path()).unwrap().count();
    own.remove().unwrap();
    own.append(&[]).unwrap();
    assert_eq!(count(), 0);
    for _ in 0..2 {
        own.append(&[line(1, "a")]).unwrap();
        assert_eq!(count(), 1);
        own.remove().unwrap();
        assert_eq!(count(), 0);
    }
}

#[cfg(unix)]
#[test]
fn only_files_are_opened() {
    let home = tempfile::tempdir().unwrap();
    // A link that leads to what never ends, a socket, and a folder.
    std::os::unix::fs::symlink("/dev/zero", home.path().join(name(1, LINES))).unwrap();
    let _socket = std::os::unix::net::UnixListener::bind(home.path().join(name(2, LINES))).unwrap();
    fs::create_dir(home.path().join(name(3, LINES))).unwrap();
    let found = files(home.path()).read(Duration::ZERO);
    assert_eq!((found.dead.len(), found.living.len(), found.left.len()), (0, 0, 0));
}

#[test]
fn what_is_old_goes() {
    let home = tempfile::tempdir().unwrap();
    files(home.path()).append(&[line(1, "a")]).unwrap();
    let others = ["x.part", "data.jsonl", "y.txt", "z", &format!("{KEY}.jsonl"), &format!("{KEY}-1.part")];
    for name in others.into_iter().chain([name(1, PART).as_str()]) {
        fs::write(home.path().join(name), "").unwrap();
    }
    let now = crate::process::clock::now();
    let left = |later: u64| {
        let found = files(home.path()).read(now + Duration::from_secs(later)).dead.len();
        (found, fs::read_dir(home.path()).unwrap().count())
    };
    // What is not ours stays, however old.
    assert_eq!(left(0), (1, others.len() + 2));
    assert_eq!(left(ABANDONED + 5), (1, others.len() + 1));
    assert_eq!(left(LIFETIME + 5), (0, others.len()));
    // A clock that was set back makes nothing old.
    files(home.path()).append(&[line(1, "a")]).unwrap();
    assert_eq!(files(home.path()).read(Duration::ZERO).dead.len(), 1);
}

#[test]
fn a_line_that_was_not_written_whole_does_not_spoil_the_next() {
    let home = tempfile::tempdir().unwrap();
    let mut own = files(home.path());
    own.append(&[line(1, "a")]).unwrap();
    own.own.as_mut().unwrap().0.write_all(b"{\"time\":2,").unwrap();
    own.torn = true;
    own.append(&[line(3, "c")]).unwrap();
    own.append(&[line(4, "d")]).unwrap();
    drop(own);
    assert_eq!(times(&files(home.path()).read(Duration::ZERO).dead), [1, 3, 4]);
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_noticed() {
    let home = tempfile::tempdir().unwrap();
    let mut own = files(home.path());
    let full = File::options().append(true).open("/dev/full").unwrap();
    own.own = Some((full, own.begin().unwrap().1));
    assert!(own.append(&[line(1, "a")]).is_err() && own.torn);
}
