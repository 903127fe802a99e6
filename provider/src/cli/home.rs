//! Finds the Pulumi home. Without `PULUMI_HOME`, the engine takes it from the user database and ignores `HOME`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use lifecycle::diagnostics::shell_quote;

use super::variable;

const FOLDER: &str = ".pulumi";

/// The home that `install` and `uninstall` change. It follows `HOME`, so that a script that sets that variable to
/// isolate itself never writes to the real one.
pub(super) fn of_environment() -> Result<PathBuf> {
    let home = variable("PULUMI_HOME").map(PathBuf::from).or_else(|| Some(std::env::home_dir()?.join(FOLDER)));
    home.context("cannot determine the home directory; set PULUMI_HOME")
}

/// The home that the engine reads.
pub(super) fn of_engine() -> Result<PathBuf> {
    match account_home() {
        Some(home) if variable("PULUMI_HOME").is_none() => Ok(home.join(FOLDER)),
        _ => of_environment(),
    }
}

/// A warning if the two homes are different folders.
pub(super) fn mismatch() -> Option<String> {
    let (ours, engine) = (of_environment().ok()?, of_engine().ok()?);
    (!is_same_folder(&ours, &engine)).then(|| {
        let quoted = shell_quote(&ours.to_string_lossy());
        let (ours, engine) = (ours.display(), engine.display());
        format!(
            "Pulumi does not load the plugins that `install --as` puts into {ours}. It ignores HOME and reads {engine}, \
             in this user's home folder. To make both use the same folder, set this wherever Pulumi runs:\n  \
             export PULUMI_HOME={quoted}"
        )
    })
}

/// Follows links. Before the first installation, only the parents exist.
fn is_same_folder(left: &Path, right: &Path) -> bool {
    let resolve = |path: &Path| {
        path.canonicalize().ok().or_else(|| Some(path.parent()?.canonicalize().ok()?.join(path.file_name()?)))
    };
    left == right || resolve(left).is_some_and(|left| Some(left) == resolve(right))
}

/// `None` on Windows, which does not use `HOME`, and for a user without an entry, for whom the engine does use it.
fn account_home() -> Option<PathBuf> {
    if cfg!(target_os = "macos") {
        let entry = Command::new("/usr/bin/id").arg("-P").output().ok()?.stdout;
        return home_field(&String::from_utf8_lossy(&entry));
    }

    let status = fs::read_to_string("/proc/self/status").ok()?;
    let user_id = status.lines().find_map(|line| line.strip_prefix("Uid:"))?.split_whitespace().next()?;
    home_of_user(&String::from_utf8_lossy(&fs::read("/etc/passwd").ok()?), user_id)
}

fn home_of_user(passwd: &str, user_id: &str) -> Option<PathBuf> {
    let mut entries = passwd.lines().filter(|line| !line.starts_with(['#', '+', '-']));
    home_field(entries.find(|entry| entry.split(':').nth(2) == Some(user_id))?)
}

/// An entry has more fields on macOS than on Linux, but both end with the home and the shell.
fn home_field(entry: &str) -> Option<PathBuf> {
    entry.rsplit(':').nth(1).filter(|home| home.starts_with('/')).map(PathBuf::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn home_is_that_of_the_entry_with_the_user_id() {
        let passwd = "#old:x:0:0::/old:/bin/sh\nroot:x:0:7::/root:/bin/sh\nci:x:7:0::/home/ci:\nnone:x:8:8:::\ncut:x:9";
        for (user_id, home) in [("0", Some("/root")), ("7", Some("/home/ci")), ("8", None), ("9", None), ("70", None)] {
            assert_eq!(home_of_user(passwd, user_id), home.map(PathBuf::from), "{user_id}");
        }
        assert_eq!(home_field("ci:********:501:20::0:0:CI:/Users/ci:/bin/zsh\n"), Some("/Users/ci".into()));
    }

    #[test]
    #[cfg(unix)]
    fn link_to_a_home_is_the_same_folder() {
        let root = tempfile::tempdir().unwrap();
        let [real, linked, other] = ["real", "linked", "other"].map(|name| root.path().join(name));
        let is_real = |home: &Path| is_same_folder(&home.join(FOLDER), &real.join(FOLDER));
        assert!(is_real(&real) && !is_real(&other));

        fs::create_dir(&real).unwrap();
        fs::create_dir(&other).unwrap();
        std::os::unix::fs::symlink(&real, &linked).unwrap();
        assert!(is_real(&linked) && !is_real(&other));

        fs::create_dir(real.join(FOLDER)).unwrap();
        std::os::unix::fs::symlink(real.join(FOLDER), other.join(FOLDER)).unwrap();
        assert!(is_real(&other));
    }
}
