//! Replaces a set of files atomically.
//!
//! A run replaces hundreds of files, some of them checked in, and an interruption must not leave a mix. Swapping a
//! directory symlink would be atomic, but Cargo would then rebuild everything. The files are therefore committed with a
//! journal:
//!
//! 1. New contents are written to a staging folder.
//! 2. A journal is renamed into place. This is the commit point.
//! 3. The journal's idempotent [`Step`]s run, and the journal is removed.
//!
//! `generate` and `accept` first replay any journal that they find. [`SEAL`] is absent while crate files change, so a
//! mix of old and new files does not compile.
//!
//! `check` only reports an interrupted swap. A journal may name only the paths that this module allows, so a new file
//! outside the output folder must be added to those.

use std::fs;
use std::io;
use std::path::{Component, Path, PathBuf};

use anyhow::{Context, Result, bail};
use codegen::emit::OutputFile;
use serde::{Deserialize, Serialize};

use super::files::{optional, remove_file, remove_folder};
use super::workspace::{DIGESTS, MANIFEST, NAMES, PINS, UNSUPPORTED_TYPES};

/// The staging folder, inside a folder that version control ignores.
pub const STAGING: &str = "report/.next";
pub const JOURNAL: &str = "report/.journal";
/// Without this file the `generated` crate does not compile.
const SEAL: &str = "src/services/mod.rs";
/// Staging subfolder for version-controlled files.
const COMMITTED: &str = ".committed";
/// Staging location of an unchanged [`SEAL`].
const OLD_SEAL: &str = ".seal";
/// Paths that a replayed journal may modify in the output folder.
const OUTPUT_PATHS: [&str; 8] = [
    "report/",
    "src/services/",
    "src/types/",
    "src/index.rs",
    "src/regions.rs",
    "schema.json.zst",
    "resource-schemas.zst",
    super::rules::OUTPUT,
];
/// Paths that a replayed journal may modify in the checkout.
const COMMITTED_PATHS: [&str; 6] = [INVENTORY_FILES, NAMES, MANIFEST, PINS, DIGESTS, UNSUPPORTED_TYPES];

/// The only part of the checkout in which a journal may remove files.
const INVENTORY_FILES: &str = "cf-schemas/inventory/";
/// The only output folder whose journal may modify the checkout.
const GENERATED: &str = "generated";

#[derive(Debug, Clone, Copy)]
pub struct Destination<'p> {
    /// The output folder, which also holds the staged files and the journal.
    pub folder: &'p Path,
    /// The checkout, for files under version control.
    pub checkout: &'p Path,
}

/// The pending file operations. Paths are separated by `/`.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Journal {
    /// Files to put in place, relative to the output folder.
    pub replace: Vec<String>,
    /// Files to remove, relative to the output folder.
    pub remove: Vec<String>,
    /// Files to put in place, relative to the checkout.
    pub commit: Vec<String>,
    /// Files to remove, relative to the checkout.
    #[serde(default)]
    pub withdraw: Vec<String>,
}

/// An idempotent file operation.
#[derive(Debug, PartialEq, Eq)]
enum Step<'j> {
    /// Remove [`SEAL`], or set it aside if `keep` is true.
    Unseal {
        keep: bool,
    },
    Remove(&'j str),
    Replace(&'j str),
    /// Put a file of the checkout in place.
    Commit(&'j str),
    /// Remove a file of the checkout.
    Withdraw(&'j str),
    /// Restore the old [`SEAL`].
    Seal,
}

impl Journal {
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn len(&self) -> usize {
        self.replace.len() + self.remove.len() + self.commit.len() + self.withdraw.len()
    }

    /// Orders the operations so that, if they affect the build, [`SEAL`] is removed first and put in place last.
    fn steps(&self) -> Vec<Step<'_>> {
        let is_seal = |path: &&String| *path == SEAL;
        let replaces_seal = self.replace.iter().any(|path| path == SEAL);
        let keeps_seal = !replaces_seal && !self.remove.iter().any(|path| path == SEAL);
        let is_report = |path: &String| path.starts_with("report/");
        let affects_build = !self.replace.iter().chain(&self.remove).all(is_report);
        let mut steps = Vec::new();
        if affects_build {
            steps.push(Step::Unseal { keep: keeps_seal });
        }
        steps.extend(self.remove.iter().map(|path| Step::Remove(path)));
        steps.extend(self.replace.iter().filter(|path| !is_seal(path)).map(|path| Step::Replace(path)));
        steps.extend(self.commit.iter().map(|path| Step::Commit(path)));
        steps.extend(self.withdraw.iter().map(|path| Step::Withdraw(path)));
        steps.extend(self.replace.iter().filter(is_seal).map(|path| Step::Replace(path)));
        if affects_build && keeps_seal {
            steps.push(Step::Seal);
        }
        steps
    }

    /// Reads the journal of an interrupted run, if any. Fails if it is malformed or names a disallowed path.
    pub fn find(folder: &Path) -> Result<Option<Self>> {
        let path = folder.join(JOURNAL);
        let hint = || format!("{}: not a valid journal; remove it and run `make generate`", path.display());
        let Some(text) = optional(fs::read(&path), "read", &path)? else { return Ok(None) };
        let journal: Self = serde_json::from_slice(&text).with_context(hint)?;
        let is_plain = |path: &String| Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
        let is_in = |allowed: &[&str], path: &String| {
            allowed.iter().any(|prefix| if prefix.ends_with('/') { path.starts_with(prefix) } else { path == prefix })
        };
        let mut outputs = journal.replace.iter().chain(&journal.remove);
        let mut committed = journal.commit.iter().chain(&journal.withdraw);
        let mut paths = outputs.clone().chain(committed.clone());
        if !paths.all(is_plain)
            || !outputs.all(|path| is_in(&OUTPUT_PATHS, path))
            || !committed.all(|path| is_in(&COMMITTED_PATHS, path))
            || !journal.withdraw.iter().all(|path| path.starts_with(INVENTORY_FILES))
        {
            bail!("{}", hint());
        }
        Ok(Some(journal))
    }
}

/// Writes the new contents to the staging folder.
pub fn stage<'f>(
    dest: Destination<'_>,
    outputs: impl IntoIterator<Item = &'f OutputFile>,
    committed: impl IntoIterator<Item = &'f OutputFile>,
) -> Result<()> {
    let staging = dest.folder.join(STAGING);
    remove_folder(&staging)?;
    let outputs = outputs.into_iter().map(|file| (staging.join(&file.path), file));
    let committed = committed.into_iter().map(|file| (staging.join(COMMITTED).join(&file.path), file));
    for (path, file) in outputs.chain(committed) {
        create_parent(&path)?;
        fs::write(&path, &file.bytes).with_context(|| format!("{}: cannot write", path.display()))?;
    }
    Ok(())
}

/// Commits the staged files and moves them into place.
pub fn commit(dest: Destination<'_>, journal: &Journal) -> Result<()> {
    write_journal(dest, journal)?;
    execute(dest, journal)
}

/// Replays an interrupted run's journal. Returns whether there was one.
pub fn recover(dest: Destination<'_>) -> Result<bool> {
    let Some(journal) = Journal::find(dest.folder)? else { return Ok(false) };
    let touches_checkout = !journal.commit.is_empty() || !journal.withdraw.is_empty();
    if touches_checkout && !is_same_folder(dest.folder, &dest.checkout.join(GENERATED)) {
        bail!("{}: has an interrupted run from another checkout; run `make generate` there", dest.folder.display());
    }
    execute(dest, &journal).map(|()| true)
}

fn is_same_folder(one: &Path, other: &Path) -> bool {
    match (one.canonicalize(), other.canonicalize()) {
        (Ok(one), Ok(other)) => one == other,
        _ => false,
    }
}

fn write_journal(dest: Destination<'_>, journal: &Journal) -> Result<()> {
    let path = dest.folder.join(JOURNAL);
    let temporary = dest.folder.join(STAGING).join(".journal");
    create_parent(&temporary)?;
    let text = serde_json::to_vec(journal).context("failed to serialize the journal")?;
    fs::write(&temporary, text)
        .and_then(|()| fs::rename(&temporary, &path))
        .with_context(|| format!("{}: cannot write", path.display()))
}

fn execute(dest: Destination<'_>, journal: &Journal) -> Result<()> {
    for step in journal.steps() {
        step.execute(dest)?;
    }
    remove_file(&dest.folder.join(JOURNAL))?;
    remove_folder(&dest.folder.join(STAGING))
}

impl Step<'_> {
    fn execute(&self, dest: Destination<'_>) -> Result<()> {
        let staging = dest.folder.join(STAGING);
        match self {
            Step::Unseal { keep: true } => move_file(&dest.folder.join(SEAL), &staging.join(OLD_SEAL)),
            // The new seal is already in place, or a later step removes the old one.
            Step::Unseal { keep: false } if !staging.join(SEAL).exists() => Ok(()),
            Step::Unseal { keep: false } => remove_file(&dest.folder.join(SEAL)),
            Step::Remove(path) => remove_file(&dest.folder.join(path)),
            Step::Replace(path) => move_file(&staging.join(path), &dest.folder.join(path)),
            Step::Commit(path) => move_file(&staging.join(COMMITTED).join(path), &dest.checkout.join(path)),
            Step::Withdraw(path) => remove_file(&dest.checkout.join(path)),
            Step::Seal => move_file(&staging.join(OLD_SEAL), &dest.folder.join(SEAL)),
        }
    }
}

/// Moves a file, even across file systems. A missing source was already moved.
fn move_file(from: &Path, to: &Path) -> Result<()> {
    create_parent(to)?;
    let result = match fs::rename(from, to) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) if error.kind() == io::ErrorKind::CrossesDevices => {
            let temp_path = temp_path(to);
            fs::copy(from, &temp_path).and_then(|_| fs::rename(&temp_path, to)).and_then(|()| fs::remove_file(from))
        }
        result => result,
    };
    result.with_context(|| format!("{}: cannot replace", to.display()))
}

/// Writes one file atomically, unless it is unchanged.
pub fn write_file(path: &Path, contents: &[u8]) -> Result<()> {
    if fs::read(path).is_ok_and(|bytes| bytes == contents) {
        return Ok(());
    }
    let temporary = temp_path(path);
    fs::write(&temporary, contents)
        .and_then(|()| fs::rename(&temporary, path))
        .with_context(|| format!("{}: cannot write", path.display()))
}

/// A path for a temporary file in the same folder.
fn temp_path(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".next");
    PathBuf::from(name)
}

fn create_parent(path: &Path) -> Result<()> {
    match path.parent() {
        None => Ok(()),
        Some(parent) => fs::create_dir_all(parent).with_context(|| format!("{}: cannot create", parent.display())),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use std::collections::BTreeMap;

    use super::*;

    const OLD: [(&str, &str); 6] = [
        ("generated/report/files.json", "old"),
        ("generated/src/index.rs", "old"),
        ("generated/src/services/a.rs", "old"),
        ("generated/src/services/mod.rs", "same"),
        ("cf-schemas/inventory/a.tsv", "old"),
        ("cf-schemas/names.lock", "old"),
    ];

    /// A checkout with the old set.
    fn checkout() -> tempfile::TempDir {
        let checkout = tempfile::tempdir().unwrap();
        for (path, text) in OLD {
            let path = checkout.path().join(path);
            create_parent(&path).unwrap();
            fs::write(path, text).unwrap();
        }
        checkout
    }

    /// Reads all files outside the staging folder.
    fn files(folder: &Path) -> BTreeMap<String, String> {
        let mut found = BTreeMap::new();
        let mut folders = vec![folder.to_owned()];
        while let Some(current) = folders.pop() {
            for entry in fs::read_dir(current).unwrap() {
                let path = entry.unwrap().path();
                let name = path.strip_prefix(folder).unwrap().display().to_string();
                if name == format!("generated/{STAGING}") {
                } else if path.is_dir() {
                    folders.push(path);
                } else {
                    found.insert(name, fs::read_to_string(path).unwrap());
                }
            }
        }
        found
    }

    fn owned<const N: usize>(files: [(&str, &str); N]) -> BTreeMap<String, String> {
        files.map(|(path, text)| (path.to_owned(), text.to_owned())).into_iter().collect()
    }

    /// The new set, in which `seal` may be new or stay, and the journal that leads to it.
    fn new_set(seal: &str) -> (Vec<OutputFile>, Vec<OutputFile>, Journal, BTreeMap<String, String>) {
        let mut outputs = vec![
            OutputFile::new("report/files.json", "new"),
            OutputFile::new("src/index.rs", "new"),
            OutputFile::new("src/services/b.rs", "new"),
        ];
        if seal != "same" {
            outputs.push(OutputFile::new(SEAL, seal));
        }
        let committed = vec![OutputFile::new("cf-schemas/names.lock", "new")];
        let paths = |files: &[OutputFile]| files.iter().map(|file| file.path.clone()).collect();
        let journal = Journal {
            replace: paths(&outputs),
            remove: vec!["src/services/a.rs".to_owned()],
            commit: paths(&committed),
            withdraw: vec!["cf-schemas/inventory/a.tsv".to_owned()],
        };
        let expected = owned([
            ("generated/report/files.json", "new"),
            ("generated/src/index.rs", "new"),
            ("generated/src/services/b.rs", "new"),
            ("generated/src/services/mod.rs", seal),
            ("cf-schemas/names.lock", "new"),
        ]);
        (outputs, committed, journal, expected)
    }

    #[test]
    fn interruption_after_any_step_is_recoverable() {
        for seal in ["same", "new"] {
            let (outputs, committed, journal, expected) = new_set(seal);
            let steps = journal.steps();
            for done in 0..=steps.len() {
                let checkout = checkout();
                let folder = checkout.path().join("generated");
                let dest = Destination { folder: &folder, checkout: checkout.path() };
                stage(dest, &outputs, &committed).unwrap();
                assert_eq!(files(checkout.path()), owned(OLD), "before the journal");
                assert!(!recover(dest).unwrap(), "nothing to finish before the journal");

                write_journal(dest, &journal).unwrap();
                for step in &steps[..done] {
                    step.execute(dest).unwrap();
                }
                if (1..steps.len()).contains(&done) {
                    assert!(!folder.join(SEAL).exists(), "a mixture must not compile, after {done} steps");
                }
                assert_eq!(Journal::find(&folder).unwrap().as_ref(), Some(&journal));
                assert!(recover(dest).unwrap());
                assert_eq!(files(checkout.path()), expected, "after {done} steps");
                assert!(!folder.join(STAGING).exists() && !recover(dest).unwrap());
            }
        }
    }

    #[test]
    fn interruption_during_staging_changes_nothing() {
        let (outputs, committed, journal, expected) = new_set("new");
        let checkout = checkout();
        let folder = checkout.path().join("generated");
        let dest = Destination { folder: &folder, checkout: checkout.path() };
        stage(dest, &outputs[..1], &[]).unwrap();
        assert_eq!(files(checkout.path()), owned(OLD));
        stage(dest, &outputs, &committed).unwrap();
        commit(dest, &journal).unwrap();
        assert_eq!(files(checkout.path()), expected);
    }

    #[test]
    fn reports_alone_leave_the_crate_sealed() {
        let journal = Journal { replace: vec!["report/files.json".to_owned()], ..Journal::default() };
        assert_eq!(journal.steps(), [Step::Replace("report/files.json")]);
    }

    #[test]
    fn journal_is_replayed_only_in_its_checkout() {
        let (own, other) = (checkout(), checkout());
        let folder = own.path().join("generated");
        let journal = Journal { withdraw: vec!["cf-schemas/inventory/some.tsv".to_owned()], ..Journal::default() };
        fs::write(folder.join(JOURNAL), serde_json::to_vec(&journal).unwrap()).unwrap();
        let kept = other.path().join("cf-schemas/inventory/some.tsv");
        fs::create_dir_all(kept.parent().unwrap()).unwrap();
        fs::write(&kept, "kept").unwrap();
        let error = recover(Destination { folder: &folder, checkout: other.path() }).unwrap_err();
        assert!(error.to_string().contains("from another checkout"), "{error}");
        assert!(kept.exists() && folder.join(JOURNAL).exists());
        assert!(recover(Destination { folder: &folder, checkout: own.path() }).unwrap());
    }

    #[test]
    fn invalid_journal_is_rejected() {
        for text in [
            "",
            "{}",
            r#"{"replace": ["../x"], "remove": [], "commit": []}"#,
            r#"{"replace": [], "remove": ["/etc/x"], "commit": []}"#,
            r#"{"replace": [], "remove": [], "commit": ["src/main.rs"]}"#,
            r#"{"replace": [], "remove": [], "commit": ["cf-schemas/../x"]}"#,
            r#"{"replace": [], "remove": ["notes.txt"], "commit": []}"#,
            r#"{"replace": ["src/lib.rs"], "remove": [], "commit": []}"#,
            r#"{"replace": [], "remove": [], "commit": [], "withdraw": ["cf-schemas/lock.json"]}"#,
        ] {
            let checkout = checkout();
            let folder = checkout.path().join("generated");
            fs::write(folder.join(JOURNAL), text).unwrap();
            let error = recover(Destination { folder: &folder, checkout: checkout.path() }).unwrap_err();
            assert!(error.to_string().contains("not a valid journal; remove it"), "{text}: {error}");
        }
    }
}
