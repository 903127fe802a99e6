//! Downloads and verifies the pinned documentation package.
//!
//! npm does the download, so that the user's registry, proxy and certificates apply.

use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use flate2::read::GzDecoder;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha512};

use super::download::{lock_folder, with_scratch_folder};
use super::lock::{PLAIN, check_fields, is_plain};
use super::{FetchError, tool};

/// The cached package, verified each time that it is read.
pub const ARCHIVE: &str = "documentation.tgz";

/// Decompression limit.
const MAX_BYTES: u64 = 256 * 1024 * 1024;

/// The entry `documentation` of `cf-schemas/lock.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NpmPackage {
    /// The package registry.
    pub(crate) registry: NpmRegistry,
    /// Name of the package.
    pub package: String,
    /// Its version.
    pub version: String,
    /// The file in the package that is read.
    pub file: String,
    /// The npm integrity string: `sha512-` and the hash in base64.
    pub(crate) integrity: String,
}

/// A documentation package registry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum NpmRegistry {
    /// The registry that npm is configured to use.
    Npm,
}

#[derive(Deserialize)]
struct DocumentationEntry {
    documentation: Option<NpmPackage>,
}

impl NpmPackage {
    /// Reads the entry of the lock file at `path`; `None` where there is none.
    ///
    /// # Errors
    ///
    /// [`FetchError::File`], [`FetchError::Lock`] and [`FetchError::LockField`].
    pub fn read(path: &Path) -> Result<Option<Self>, FetchError> {
        let text = fs::read(path).map_err(FetchError::file("read", path))?;
        let entry: DocumentationEntry =
            serde_json::from_slice(&text).map_err(|source| FetchError::Lock { path: path.to_owned(), source })?;
        if let Some(package) = &entry.documentation {
            package.check(path)?;
        }
        Ok(entry.documentation)
    }

    /// Rejects fields that are unsafe as arguments or paths, and unsupported hashes.
    pub(super) fn check(&self, path: &Path) -> Result<(), FetchError> {
        let scope_and_name = self.package.strip_prefix('@').unwrap_or(&self.package);
        let is_package = match scope_and_name.split_once('/') {
            Some((scope, name)) => self.package.starts_with('@') && is_plain(scope) && is_plain(name),
            None => is_plain(&self.package),
        };
        let hash = self.integrity.strip_prefix("sha512-").and_then(|hash| STANDARD.decode(hash).ok());
        check_fields(
            path,
            &[
                ("documentation.package", &self.package, is_package, "it must be a name or @scope/name"),
                ("documentation.version", &self.version, is_plain(&self.version), PLAIN),
                (
                    "documentation.file",
                    &self.file,
                    self.file.split('/').all(is_plain),
                    "it must be a path within the package",
                ),
                (
                    "documentation.integrity",
                    &self.integrity,
                    hash.is_some_and(|hash| hash.len() == 64),
                    "only sha512- and the hash in base64 is supported",
                ),
            ],
        )
    }

    /// Returns `name@version`.
    pub fn specifier(&self) -> String {
        format!("{}@{}", self.package, self.version)
    }
}

/// Returns the pinned file from the package cached in `folder`. Calls `starting` before any download.
///
/// Safe against concurrent and interrupted runs.
///
/// # Errors
///
/// [`FetchError::is_unavailable`] identifies a missing npm or a failed download.
pub fn ensure(package: &NpmPackage, folder: &Path, starting: impl FnOnce()) -> Result<Vec<u8>, FetchError> {
    let path = folder.join(ARCHIVE);
    if let Some(tar) = read_cached(package, &path)? {
        return pinned_file(package, &tar, &path);
    }
    let _guard = lock_folder(folder)?;
    if let Some(tar) = read_cached(package, &path)? {
        return pinned_file(package, &tar, &path);
    }
    starting();
    let archive = with_scratch_folder(&folder.join("partial-documentation"), |partial| {
        let downloaded = download(package, partial)?;
        let archive = fs::read(&downloaded).map_err(FetchError::file("read", &downloaded))?;
        check(package, &archive)?;
        fs::rename(&downloaded, &path).map_err(FetchError::file("replace", &path))?;
        Ok(archive)
    })?;
    pinned_file(package, &decompress(&archive, &path)?, &path)
}

/// Downloads the newest version of the package into the cache `folder` and returns its pin.
pub(super) fn resolve_latest(current: &NpmPackage, folder: &Path) -> Result<NpmPackage, FetchError> {
    with_scratch_folder(&folder.join("partial-documentation"), |partial| {
        let path = download(&NpmPackage { version: "latest".to_owned(), ..current.clone() }, partial)?;
        let archive = fs::read(&path).map_err(FetchError::file("read", &path))?;
        let Some(Manifest { version, .. }) = manifest(&decompress(&archive, &path)?) else {
            return Err(FetchError::NotInPackage { path, file: "package.json".to_owned() });
        };
        if version == current.version {
            check(current, &archive)?;
        }
        let cached = folder.join(ARCHIVE);
        fs::rename(&path, &cached).map_err(FetchError::file("replace", &cached))?;
        Ok(NpmPackage { version, integrity: integrity(&archive), ..current.clone() })
    })
}

fn manifest(tar: &[u8]) -> Option<Manifest> {
    serde_json::from_slice(tar_entry(tar, "package/package.json")?).ok()
}

/// Decompresses the cached archive, unless its integrity, name or version differs from the pin.
fn read_cached(package: &NpmPackage, path: &Path) -> Result<Option<Vec<u8>>, FetchError> {
    let Ok(archive) = fs::read(path) else { return Ok(None) };
    if integrity(&archive) != package.integrity {
        return Ok(None);
    }
    let tar = decompress(&archive, path)?;
    let is_other =
        manifest(&tar).is_some_and(|found| found.name != package.package || found.version != package.version);
    Ok((!is_other).then_some(tar))
}

/// The identifying fields of `package.json`.
#[derive(Deserialize)]
struct Manifest {
    name: String,
    version: String,
}

/// Downloads `package` into `folder`, which is empty; returns the file's path.
fn download(package: &NpmPackage, folder: &Path) -> Result<PathBuf, FetchError> {
    let specifier = package.specifier();
    let output = tool::run(tool::NPM, |command| {
        command.args(["pack", "--loglevel=error", "--pack-destination", ".", "--", &specifier]).current_dir(folder)
    })
    .map_err(|source| FetchError::NoNpm { source })?;
    let failed = |output: String| FetchError::Npm { package: specifier.clone(), output };
    if !output.status.success() {
        return Err(failed(tool::failure(&output)));
    }
    let entries = fs::read_dir(folder).map_err(FetchError::file("list", folder))?;
    let paths = entries.filter_map(|entry| entry.ok().map(|entry| entry.path()));
    let is_archive = |path: &PathBuf| path.extension().is_some_and(|extension| extension == "tgz");
    paths.into_iter().find(is_archive).ok_or_else(|| failed("it left no .tgz file".to_owned()))
}

/// The integrity of a file in npm's notation.
fn integrity(bytes: &[u8]) -> String {
    format!("sha512-{}", STANDARD.encode(Sha512::digest(bytes)))
}

fn check(package: &NpmPackage, archive: &[u8]) -> Result<(), FetchError> {
    let found = integrity(archive);
    if found == package.integrity {
        return Ok(());
    }
    Err(FetchError::Integrity { package: package.specifier(), expected: package.integrity.clone(), found })
}

fn decompress(archive: &[u8], path: &Path) -> Result<Vec<u8>, FetchError> {
    let mut tar = Vec::new();
    let mut decoder = GzDecoder::new(archive).take(MAX_BYTES);
    decoder.read_to_end(&mut tar).map_err(FetchError::file("unpack", path))?;
    Ok(tar)
}

fn pinned_file(package: &NpmPackage, tar: &[u8], path: &Path) -> Result<Vec<u8>, FetchError> {
    // npm puts everything into a folder `package`.
    let name = format!("package/{}", package.file);
    match tar_entry(tar, &name) {
        Some(bytes) => Ok(bytes.to_vec()),
        None => Err(FetchError::NotInPackage { path: path.to_owned(), file: package.file.clone() }),
    }
}

/// Finds a regular file in a tar archive.
fn tar_entry<'t>(tar: &'t [u8], name: &str) -> Option<&'t [u8]> {
    let mut archive = tar::Archive::new(tar);
    let mut entries = archive.entries().ok()?.map_while(Result::ok);
    let entry = entries.find(|entry| entry.header().entry_type().is_file() && entry.path_bytes() == name.as_bytes())?;
    tar.get(usize::try_from(entry.raw_file_position()).ok()?..)?.get(..usize::try_from(entry.size()).ok()?)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use std::io::Write as _;

    use flate2::Compression;
    use flate2::write::GzEncoder;

    use super::*;

    fn tar(files: &[(&str, &[u8])]) -> Vec<u8> {
        let mut builder = tar::Builder::new(Vec::new());
        for (name, bytes) in files {
            let mut header = tar::Header::new_ustar();
            header.set_size(bytes.len() as u64);
            builder.append_data(&mut header, name, *bytes).unwrap();
        }
        builder.into_inner().unwrap()
    }

    fn archive(files: &[(&str, &[u8])]) -> Vec<u8> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(&tar(files)).unwrap();
        encoder.finish().unwrap()
    }

    fn pinned(archive: &[u8]) -> NpmPackage {
        NpmPackage {
            registry: NpmRegistry::Npm,
            package: "some-docs".to_owned(),
            version: "1.2.3".to_owned(),
            file: "db.json.gz".to_owned(),
            integrity: integrity(archive),
        }
    }

    #[test]
    fn files_in_tar_archives() {
        let bytes = tar(&[("package/a", b"one"), ("package/b", &[7; 600]), ("package/c", b"")]);
        assert_eq!(tar_entry(&bytes, "package/a"), Some(&b"one"[..]));
        assert_eq!(tar_entry(&bytes, "package/b"), Some(&[7; 600][..]));
        assert_eq!(tar_entry(&bytes, "package/c"), Some(&b""[..]));
        assert_eq!(tar_entry(&bytes, "package/d"), None);
        for cut in [0, 100, 512, 513, 1500] {
            assert_eq!(tar_entry(&bytes[..cut], "package/b"), None, "{cut}");
        }
    }

    #[test]
    fn cached_package_is_verified_and_read() {
        let folder = tempfile::tempdir().unwrap();
        let bytes = archive(&[("package/README.md", b"hello"), ("package/db.json.gz", b"contents")]);
        fs::write(folder.path().join(ARCHIVE), &bytes).unwrap();
        let package = pinned(&bytes);
        assert_eq!(ensure(&package, folder.path(), || unreachable!("it is there")).unwrap(), b"contents");

        let other = NpmPackage { file: "other.json".to_owned(), ..package };
        let error = ensure(&other, folder.path(), || ()).unwrap_err().to_string();
        assert!(error.contains(ARCHIVE) && error.contains("other.json"), "{error}");
    }

    #[test]
    fn cached_package_must_match_name_and_version() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join(ARCHIVE);
        let bytes = archive(&[("package/package.json", br#"{"name":"some-docs","version":"1.2.3","main":"x"}"#)]);
        fs::write(&path, &bytes).unwrap();
        let package = pinned(&bytes);
        assert!(read_cached(&package, &path).unwrap().is_some());
        for other in [
            NpmPackage { version: "1.2.4".to_owned(), ..package.clone() },
            NpmPackage { package: "other-docs".to_owned(), ..package.clone() },
            NpmPackage { integrity: integrity(b"other"), ..package },
        ] {
            assert_eq!(read_cached(&other, &path).unwrap(), None, "{other:?}");
        }
    }

    #[test]
    fn rejects_invalid_fields() {
        let path = Path::new("lock.json");
        let good = NpmPackage { package: "@some/docs".to_owned(), ..pinned(b"") };
        good.check(path).unwrap();
        for (other, field) in [
            (NpmPackage { package: "--registry=x".to_owned(), ..good.clone() }, "documentation.package"),
            (NpmPackage { package: "some/docs".to_owned(), ..good.clone() }, "documentation.package"),
            (NpmPackage { package: "@some/../docs".to_owned(), ..good.clone() }, "documentation.package"),
            (NpmPackage { version: "1.0 --x".to_owned(), ..good.clone() }, "documentation.version"),
            (NpmPackage { file: "../db.json".to_owned(), ..good.clone() }, "documentation.file"),
            (NpmPackage { file: "/db.json".to_owned(), ..good.clone() }, "documentation.file"),
            (NpmPackage { integrity: "md5-AAAA".to_owned(), ..good.clone() }, "documentation.integrity"),
            (NpmPackage { integrity: "sha512-AAAA".to_owned(), ..good }, "documentation.integrity"),
        ] {
            let error = other.check(path).unwrap_err().to_string();
            assert!(error.starts_with(&format!("lock.json: {field} is ")), "{error}");
        }
    }

    #[test]
    fn rejects_integrity_mismatch() {
        let package = pinned(b"pinned");
        let error = check(&package, b"found").unwrap_err();
        assert!(!error.is_unavailable());
        let text = error.to_string();
        for part in ["some-docs@1.2.3", &package.integrity, &integrity(b"found"), "cf-schemas/lock.json"] {
            assert!(text.contains(part), "{text}");
        }
    }

    #[test]
    fn a_lock_file_may_have_no_documentation() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("lock.json");
        fs::write(&path, "{}").unwrap();
        assert_eq!(NpmPackage::read(&path).unwrap(), None);
        fs::write(&path, r#"{"documentation": {"registry": "npm"}}"#).unwrap();
        assert!(NpmPackage::read(&path).unwrap_err().to_string().contains("not a lock file"));
    }
}
