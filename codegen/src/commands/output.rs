//! Compares a run's outputs with the files on disk, and replaces those that differ.
//!
//! Unchanged files keep their modification time, so that Cargo does not rebuild them. An interrupted run is repaired by the
//! next one, and Git restores the committed files.

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::Path;

use anyhow::{Context, Result, bail};
use codegen::emit::{LIST, OutputFile};

use super::files::{list_folder, remove_file, write_file};
use super::ownership::Ownership;
use super::parallel;

/// The `generated` crate ignores the outputs while this one is missing, so that a mix of old and new files never compiles.
const SEAL: &str = "src/services/mod.rs";

/// Folders of the `generated` crate that are reserved for outputs and bookkeeping files.
pub const OUTPUT_FOLDERS: [&str; 3] = ["src/services", "src/types", "report"];

/// Version-controlled folders in which a `.tsv` file that is no longer an output is removed.
const COMMITTED_FOLDERS: [&str; 1] = [super::workspace::INVENTORY];

#[derive(Debug, Clone, Copy)]
pub struct Destination<'p> {
    /// The output folder.
    pub folder: &'p Path,
    /// The checkout, for files under version control.
    pub checkout: &'p Path,
}

/// The differences between the outputs and a folder. Paths are relative to the folder.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Differences {
    /// Indices of missing or changed outputs.
    pub stale: Vec<usize>,
    /// Entries of the output folders that are not outputs, including foreign ones.
    pub orphans: Vec<String>,
    /// Conflicting files that the generator did not write.
    pub foreign: Vec<String>,
}

impl Differences {
    pub fn find(files: &[OutputFile], folder: &Path) -> Result<Self> {
        let ownership = Ownership::find(folder);
        let (mut stale, mut foreign) = (Vec::new(), Vec::new());
        for (position, file) in files.iter().enumerate() {
            let path = folder.join(&file.path);
            match fs::read(&path) {
                Ok(bytes) if bytes == file.bytes => {}
                Ok(_) => {
                    stale.push(position);
                    if !ownership.may_replace(&file.path) {
                        foreign.push(file.path.clone());
                    }
                }
                Err(error) if error.kind() == io::ErrorKind::NotFound => stale.push(position),
                Err(error) => return Err(error).with_context(|| format!("{}: cannot read", path.display())),
            }
        }
        let expected: BTreeSet<&str> = files.iter().map(|file| file.path.as_str()).collect();
        let mut orphans = Vec::new();
        for path in files_in_output_folders(folder)? {
            if !expected.contains(path.as_str()) {
                if !ownership.may_remove(&path) {
                    foreign.push(path.clone());
                }
                orphans.push(path);
            }
        }
        Ok(Self { stale, orphans, foreign })
    }

    /// Fails if writing the outputs would destroy a file that the generator did not write.
    pub fn reject_foreign(&self, folder: &Path) -> Result<()> {
        let Some(first) = self.foreign.first() else { return Ok(()) };
        let others = match self.foreign.len() - 1 {
            0 => String::new(),
            count => format!(" (and {count} more)"),
        };
        bail!(
            "{}{others}: not written by the generator; nothing was changed. Move it elsewhere, or choose another \
             folder with --out",
            folder.join(first).display()
        )
    }

    /// The paths that differ, in order.
    pub fn paths(&self, files: &[OutputFile]) -> Vec<String> {
        let stale = self.stale.iter().filter_map(|position| files.get(*position)).map(|file| file.path.clone());
        let mut paths: Vec<String> = stale.chain(self.orphans.iter().cloned()).collect();
        paths.sort();
        paths
    }

    /// Writes the stale files and removes the orphans, in the output folder and the checkout. The caller must hold the
    /// folder's lock.
    pub fn apply(&self, files: &[OutputFile], committed: &Committed<'_>, dest: Destination<'_>) -> Result<()> {
        self.reject_foreign(dest.folder)?;
        let mut stale: Vec<&OutputFile> = self.stale.iter().filter_map(|position| files.get(*position)).collect();
        let changed = || stale.iter().map(|file| &file.path).chain(&self.orphans);
        let affects_build = changed().any(|path| !path.starts_with("report/"));
        let seal = files.iter().find(|file| affects_build && file.path == SEAL);
        if seal.is_some() {
            remove_file(&dest.folder.join(SEAL))?;
        }

        // The old list proves that the orphans are generated, and the new one that the files after it are.
        self.orphans.iter().try_for_each(|path| remove_file(&dest.folder.join(path)))?;
        let write_all = |files: &[&OutputFile]| files.iter().try_for_each(|file| write(dest.folder, file));
        write_all(&Vec::from_iter(stale.extract_if(.., |file| file.path == LIST)))?;
        stale.retain(|file| file.path != SEAL);
        let (first, second) = stale.split_at(stale.len() / 2);
        let (first, second) = parallel::join(|| write_all(first), || write_all(second));
        first.and(second)?;

        committed.stale.iter().try_for_each(|file| write(dest.checkout, file))?;
        committed.orphans.iter().try_for_each(|path| remove_file(&dest.checkout.join(path)))?;
        seal.into_iter().try_for_each(|file| write(dest.folder, file))
    }
}

fn write(folder: &Path, file: &OutputFile) -> Result<()> {
    let path = folder.join(&file.path);
    if let Some(parent) = path.parent() {
        fs::create_dir_all(parent).with_context(|| format!("{}: cannot create", parent.display()))?;
    }
    write_file(&path, &file.bytes)
}

/// Pending changes to version-controlled files. Paths are relative to the checkout.
#[derive(Debug, Default)]
pub struct Committed<'f> {
    /// Missing or changed files.
    pub stale: Vec<&'f OutputFile>,
    /// Files that are no longer outputs.
    pub orphans: Vec<String>,
}

impl<'f> Committed<'f> {
    pub fn find(files: &'f [OutputFile], checkout: &Path) -> Result<Self> {
        let is_stale = |file: &&OutputFile| fs::read(checkout.join(&file.path)).ok().as_deref() != Some(&file.bytes);
        let stale = files.iter().filter(is_stale).collect();
        let expected: BTreeSet<&str> = files.iter().map(|file| file.path.as_str()).collect();
        let mut orphans = Vec::new();
        for folder in
            COMMITTED_FOLDERS.into_iter().filter(|folder| expected.iter().any(|path| path.starts_with(folder)))
        {
            let paths = names_in(&checkout.join(folder))?.into_iter().map(|name| format!("{folder}/{name}"));
            // Preserve files with other extensions.
            orphans.extend(paths.filter(|path| path.ends_with(".tsv") && !expected.contains(path.as_str())));
        }
        Ok(Self { stale, orphans })
    }

    /// The paths that differ, in order.
    pub fn paths(&self) -> Vec<&str> {
        let stale = self.stale.iter().map(|file| file.path.as_str());
        let mut paths: Vec<&str> = stale.chain(self.orphans.iter().map(String::as_str)).collect();
        paths.sort_unstable();
        paths
    }
}

/// Lists the output folders' entries relative to `folder`, except for hidden ones, such as the lock and the stamp.
pub fn files_in_output_folders(folder: &Path) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for output_folder in OUTPUT_FOLDERS {
        let names = names_in(&folder.join(output_folder))?.into_iter().filter(|name| !name.starts_with('.'));
        paths.extend(names.map(|name| format!("{output_folder}/{name}")));
    }
    Ok(paths)
}

fn names_in(folder: &Path) -> Result<Vec<String>> {
    Ok(list_folder(folder)?.iter().filter_map(|path| Some(path.file_name()?.to_string_lossy().into_owned())).collect())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use codegen::emit::MARKER;

    use super::*;

    fn apply(differences: &Differences, files: &[OutputFile], folder: &Path) -> Result<()> {
        differences.apply(files, &Committed::default(), Destination { folder, checkout: folder })
    }

    #[test]
    fn apply_synchronizes_folder() {
        let folder = tempfile::tempdir().unwrap();
        let at = |path: &str| folder.path().join(path);
        fs::create_dir_all(at("src/services")).unwrap();
        for (path, text) in [("src/lib.rs", "mine"), ("src/services/old.rs", MARKER), ("src/services/same.rs", "same")]
        {
            fs::write(at(path), text).unwrap();
        }
        let time_of = |path: &str| fs::metadata(at(path)).unwrap().modified().unwrap();
        let before = time_of("src/services/same.rs");
        let files = [
            OutputFile::new("report/skips.json", "[]"),
            OutputFile::new("src/services/new.rs", "new"),
            OutputFile::new("src/services/same.rs", "same"),
        ];

        let differences = Differences::find(&files, folder.path()).unwrap();
        assert_eq!(differences.paths(&files), ["report/skips.json", "src/services/new.rs", "src/services/old.rs"]);
        apply(&differences, &files, folder.path()).unwrap();

        assert_eq!(Differences::find(&files, folder.path()).unwrap(), Differences::default());
        assert_eq!(fs::read_to_string(at("src/lib.rs")).unwrap(), "mine");
        assert_eq!(time_of("src/services/same.rs"), before);
        assert!(!at("src/services/old.rs").exists());
    }

    #[test]
    fn failed_write_leaves_the_crate_unsealed_until_the_next_run() {
        let folder = tempfile::tempdir().unwrap();
        let run = |text: &str, committed: &Committed<'_>| {
            let files = [SEAL, "src/index.rs"]
                .map(|path| OutputFile::new(path, format!("{MARKER}{}", if path == SEAL { "" } else { text })));
            let destination = Destination { folder: folder.path(), checkout: folder.path() };
            Differences::find(&files, folder.path()).unwrap().apply(&files, committed, destination)
        };
        run("old", &Committed::default()).unwrap();

        let unwritable = OutputFile::new("src/index.rs/names.lock", "");
        run("new", &Committed { stale: vec![&unwritable], orphans: Vec::new() }).unwrap_err();
        assert!(!folder.path().join(SEAL).exists());
        run("new", &Committed::default()).unwrap();
        assert!(folder.path().join(SEAL).exists());
    }

    #[test]
    fn foreign_files_are_preserved() {
        for (path, text) in [
            ("src/services/mine.rs", "mine"),
            ("src/services/s3.rs", "mine"),
            ("report/notes.md", "mine"),
            ("report/skips.json", "{}"),
            ("src/services/deep/mine.rs", MARKER),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let mine = folder.path().join(path);
            fs::create_dir_all(mine.parent().unwrap()).unwrap();
            fs::write(&mine, text).unwrap();
            let files = [OutputFile::new("report/skips.json", "[]"), OutputFile::new("src/services/s3.rs", "new")];
            let differences = Differences::find(&files, folder.path()).unwrap();
            let error = apply(&differences, &files, folder.path()).unwrap_err().to_string();
            let named = folder.path().join(path.replace("/deep/mine.rs", "/deep"));
            assert!(error.starts_with(&format!("{}: not written by the generator; ", named.display())), "{error}");
            assert_eq!(fs::read_to_string(&mine).unwrap(), text);
        }
    }
}
