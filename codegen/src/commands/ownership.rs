//! Protects foreign files in an output folder and serializes the writes of concurrent runs.
//!
//! `--out` may be any folder, so only the generator's own files are replaced or removed: those with the marker line,
//! those in [`LIST`], and, if the folder's index is generated, those at output paths.

use std::collections::BTreeSet;
use std::fs::{self, File, TryLockError};
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use codegen::emit::{LIST, MARKER};

use super::console::Console;

/// The lock file, in a folder that version control ignores.
pub const LOCK: &str = "report/.lock";
/// The file that identifies a generated folder.
const INDEX: &str = "src/index.rs";

/// The folders that contain outputs.
const FOLDERS: [&str; 4] = ["src", "src/services", "src/types", "report"];

/// Rejects the checkout's root, and anything in its `cf-schemas` or its crates except `generated` itself. Also rejects
/// a folder in which one of `FOLDERS` is a symbolic link that leads out of it.
pub fn validate_output_folder(folder: &Path, root: &Path) -> Result<()> {
    let (real, checkout) = (real_path(folder), real_path(root));
    let hint = "choose a dedicated folder with --out, or omit it to use `generated`";

    if let Ok(within) = real.strip_prefix(&checkout) {
        let is_crate = |folder: &Path| folder != checkout && folder.join("Cargo.toml").is_file();
        let enclosing_crate =
            real.ancestors().take_while(|folder| folder.starts_with(&checkout)).find(|folder| is_crate(folder));
        let what = match enclosing_crate {
            _ if within.as_os_str().is_empty() => Some("is the checkout itself"),
            _ if within.starts_with("cf-schemas") => Some("contains the generator's inputs"),
            Some(folder) if folder != checkout.join("generated") || folder != real => {
                Some("is inside a crate of the checkout")
            }
            _ => None,
        };
        if let Some(what) = what {
            bail!("{}: {what}; {hint}", folder.display());
        }
    }

    for name in FOLDERS {
        let path = folder.join(name);
        let is_link = fs::symlink_metadata(&path).is_ok_and(|found| found.file_type().is_symlink());
        if is_link && !fs::canonicalize(&path).is_ok_and(|target| target.starts_with(&real)) {
            bail!(
                "{}: is a symbolic link that leads out of {}; remove it, or {hint}",
                path.display(),
                folder.display()
            );
        }
    }
    Ok(())
}

/// Canonicalizes the longest existing prefix of a path.
fn real_path(path: &Path) -> PathBuf {
    // The checkout's path is empty if it is the current folder.
    let path = if path.as_os_str().is_empty() { Path::new(".") } else { path };
    let path = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let existing = path.ancestors().find_map(|ancestor| Some((ancestor, fs::canonicalize(ancestor).ok()?)));
    match existing {
        Some((ancestor, real)) => real.join(path.strip_prefix(ancestor).unwrap_or(&path)),
        None => path,
    }
}

/// Decides which files in a folder are generated.
#[derive(Debug)]
pub struct Ownership<'f> {
    folder: &'f Path,
    listed: BTreeSet<String>,
    is_generated: bool,
}

impl<'f> Ownership<'f> {
    pub fn find(folder: &'f Path) -> Self {
        let list = fs::read(folder.join(LIST)).ok();
        let listed = list.and_then(|text| serde_json::from_slice(&text).ok()).unwrap_or_default();
        Self { folder, listed, is_generated: is_marked(&folder.join(INDEX)) }
    }

    /// Whether the file at an output path may be replaced.
    pub fn may_replace(&self, path: &str) -> bool {
        self.is_generated || self.may_remove(path)
    }

    /// Whether a file that is no longer an output may be removed.
    pub fn may_remove(&self, path: &str) -> bool {
        let file = self.folder.join(path);
        !file.is_dir() && (self.listed.contains(path) || is_marked(&file))
    }
}

/// Whether a file starts with a `@generated` marker.
fn is_marked(path: &Path) -> bool {
    let prefix = MARKER.split(" by ").next().unwrap_or(MARKER);
    let mut line = Vec::new();
    let read = File::open(path).and_then(|file| BufReader::new(io::Read::take(file, 256)).read_until(b'\n', &mut line));
    read.is_ok() && line.starts_with(prefix.as_bytes())
}

/// Locks `folder` against other runs until the result is dropped.
pub fn lock(folder: &Path, console: &Console) -> Result<File> {
    let path = folder.join(LOCK);
    let context = || format!("{}: cannot lock", path.display());
    if let Some(parent) = path.parent() {
        fs::create_dir_all(parent).with_context(context)?;
    }
    let file = File::create(&path).with_context(context)?;
    match file.try_lock() {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => {
            let spinner = console.spinner(format!("waiting for another run that writes into {}", folder.display()));
            let result = file.lock();
            spinner.finish_and_clear();
            result.with_context(context)?;
        }
        Err(TryLockError::Error(error)) => return Err(error).with_context(context),
    }
    Ok(file)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[cfg(unix)]
    #[test]
    fn rejects_source_folders_and_escaping_links() {
        let root = tempfile::tempdir().unwrap();
        let at = |path: &str| root.path().join(path);
        for folder in ["cf-schemas/inventory", "codegen/src", "generated/src", "linked/src", "inside/src/real"] {
            fs::create_dir_all(at(folder)).unwrap();
        }
        for manifest in ["Cargo.toml", "codegen/Cargo.toml", "generated/Cargo.toml"] {
            fs::write(at(manifest), "").unwrap();
        }

        let link = |to: &str, from: &str| std::os::unix::fs::symlink(at(to), at(from)).unwrap();
        link("", "link-to-root");
        link("generated", "link-to-generated");
        link("codegen", "linked/report");
        link("inside/src/real", "inside/src/services");
        fs::create_dir(at("dangling")).unwrap();
        link("absent", "dangling/report");

        for (folder, rejected) in [
            ("", Some("is the checkout itself")),
            ("codegen/..", Some("is the checkout itself")),
            ("link-to-root", Some("is the checkout itself")),
            ("cf-schemas", Some("contains the generator's inputs")),
            ("cf-schemas/inventory", Some("contains the generator's inputs")),
            ("cf-schemas/new/deep", Some("contains the generator's inputs")),
            ("codegen", Some("is inside a crate")),
            ("codegen/src/new", Some("is inside a crate")),
            ("generated/src", Some("is inside a crate")),
            ("linked", Some("is a symbolic link that leads out of")),
            ("dangling", Some("is a symbolic link that leads out of")),
            ("generated", None),
            ("link-to-generated", None),
            ("inside", None),
            ("new/deep", None),
        ] {
            let found = validate_output_folder(&at(folder), root.path()).map_err(|error| error.to_string());
            let is_expected = match (&found, rejected) {
                (Ok(()), None) => true,
                (Err(error), Some(part)) => error.contains(part) && error.contains("--out"),
                (Ok(()), Some(_)) | (Err(_), None) => false,
            };
            assert!(is_expected, "{folder}: {found:?}");
        }
    }

    #[test]
    fn only_marked_and_listed_files_are_ours() {
        let folder = tempfile::tempdir().unwrap();
        for (path, text) in [
            ("src/services/marked.rs", MARKER),
            ("src/services/mine.rs", "// mine\n"),
            ("src/services/empty.rs", ""),
            ("src/services/quoting.rs", "// see\n// @generated by hand\n"),
            ("report/listed.json", "{}"),
            ("report/notes.md", "# Mine\n"),
            ("report/folder.json/inner", ""),
            (LIST, r#"["report/listed.json", "report/folder.json"]"#),
        ] {
            let path = folder.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }

        let check = |path: &str, may_remove: bool, may_replace: bool| {
            let ownership = Ownership::find(folder.path());
            assert_eq!((ownership.may_remove(path), ownership.may_replace(path)), (may_remove, may_replace), "{path}");
        };
        check("src/services/marked.rs", true, true);
        check("src/services/mine.rs", false, false);
        check("src/services/empty.rs", false, false);
        check("src/services/quoting.rs", false, false);
        check("src/services/absent.rs", false, false);
        check("report/listed.json", true, true);
        check("report/notes.md", false, false);
        check("report/folder.json", false, false);

        fs::write(folder.path().join(INDEX), MARKER).unwrap();
        check("src/services/empty.rs", false, true);
        check("src/services/mine.rs", false, true);
    }
}
