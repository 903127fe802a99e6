//! Errors from fetching schemas.

use std::io;
use std::path::PathBuf;

/// A failure to download or read schemas.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    /// The lock file is malformed.
    #[error("{}: not a lock file; restore it from version control", path.display())]
    Lock {
        /// The lock file.
        path: PathBuf,
        /// The parse error.
        #[source]
        source: serde_json::Error,
    },
    /// A field of the lock file is invalid.
    #[error("{}: {field} is {value:?}, but {form}; fix it, or restore the file from version control", path.display())]
    LockField {
        /// The lock file.
        path: PathBuf,
        /// The field.
        field: &'static str,
        /// Its value.
        value: String,
        /// The expected format.
        form: &'static str,
    },
    /// A file or folder could not be read or written.
    #[error("{}: cannot {action}", path.display())]
    File {
        /// The failed operation, such as `read`.
        action: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// The I/O error.
        #[source]
        source: io::Error,
    },
    /// A region's type list is malformed.
    #[error("{}: not a list of types; it needs an object whose keys are type names", path.display())]
    Provider {
        /// The file.
        path: PathBuf,
        /// The parse error.
        #[source]
        source: serde_json::Error,
    },
    /// Python cannot be started.
    #[error("Python cannot be started ({source}); install Python 3 with pip, or use local schemas with --source")]
    NoPython {
        /// The I/O error.
        #[source]
        source: io::Error,
    },
    /// pip failed or downloaded no usable wheel.
    #[error(
        "pip could not download {requirement}: {output}; check the version, the network and pip's configuration, or \
         use local schemas with --source"
    )]
    Pip {
        /// The requested package.
        requirement: String,
        /// The last lines that pip printed, or a description of the problem.
        output: String,
    },
    /// npm cannot be started.
    #[error("npm cannot be started ({source}); install Node.js with npm")]
    NoNpm {
        /// The I/O error.
        #[source]
        source: io::Error,
    },
    /// npm failed.
    #[error("npm could not download {package}: {output}; check the network or npm's configuration")]
    Npm {
        /// The requested package.
        package: String,
        /// The last lines that npm printed, or a description of the problem.
        output: String,
    },
    /// The downloaded package is not the pinned one.
    #[error(
        "{package} has the integrity {found}, but {expected} is pinned; it was discarded. If a mirror or a cache \
         replaced the package, clear it; if another one was meant, fix cf-schemas/lock.json; or use --without-docs"
    )]
    Integrity {
        /// Name and version of the package.
        package: String,
        /// Integrity in the lock file.
        expected: String,
        /// Integrity of the package.
        found: String,
    },
    /// A package lacks the file that the lock names, or a readable `package.json`.
    #[error("{}: there is no {file} in it; fix cf-schemas/lock.json, or use --without-docs", path.display())]
    NotInPackage {
        /// The package.
        path: PathBuf,
        /// The file.
        file: String,
    },
    /// The downloaded file is not the pinned one.
    #[error(
        "{file} has the SHA-256 {found}, but {expected} is pinned; nothing was unpacked. If a mirror or a cache \
         replaced the file, clear it; if the package was meant to change, fix cf-schemas/lock.json"
    )]
    Hash {
        /// Name of the file.
        file: String,
        /// Hash in the lock file.
        expected: String,
        /// Hash of the file.
        found: String,
    },
    /// pip downloaded a different file than the lock names.
    #[error(
        "pip downloaded {found} as {requirement}, and not {file}; fix cf-schemas/lock.json, where file and version \
         must match"
    )]
    NoSuchFile {
        /// Name of the file in the lock.
        file: String,
        /// The requested package.
        requirement: String,
        /// The downloaded files.
        found: String,
    },
    /// An archive cannot be read.
    #[error("{}: not a readable zip archive ({source}); download it again, or specify a folder", path.display())]
    Archive {
        /// The archive.
        path: PathBuf,
        /// The zip error.
        #[source]
        source: zip::result::ZipError,
    },
    /// The package's file count differs from the lock's.
    #[error(
        "{file} has {found} {what}, but {expected} are pinned; fix cf-schemas/lock.json if the package was meant to \
         change"
    )]
    Count {
        /// Name of the file.
        file: String,
        /// The folder whose files were counted.
        what: &'static str,
        /// Number in the lock file.
        expected: usize,
        /// Number in the archive.
        found: usize,
    },
    /// The unpacked package contains an extra file.
    #[error(
        "{}: is not part of the pinned package; move it elsewhere, and pass your own schemas with --source",
        path.display()
    )]
    Foreign {
        /// The file.
        path: PathBuf,
    },
    /// A file, a download or an archive's unpacked content exceeds its size limit.
    #[error("{what} is larger than {limit} bytes and was ignored")]
    TooLarge {
        /// The file, the URL, or the archive and the part that is too large.
        what: String,
        /// The limit in bytes.
        limit: u64,
    },
    /// A schema path is not a regular file.
    #[error("{}: is not a regular file; remove or replace it", path.display())]
    NotAFile {
        /// The path.
        path: PathBuf,
    },
    /// An entry of an archive cannot be unpacked.
    #[error("{}: {entry} cannot be unpacked: {reason}; get the archive again", path.display())]
    Entry {
        /// The archive.
        path: PathBuf,
        /// The entry.
        entry: String,
        /// The zip error.
        reason: String,
    },
    /// An entry's path escapes the archive.
    #[error("{}: the entry {entry:?} leads out of the archive; do not trust its source", path.display())]
    Escapes {
        /// The archive.
        path: PathBuf,
        /// The entry.
        entry: String,
    },
    /// A region name is malformed.
    #[error("{region:?} is not a region name, such as us-east-1")]
    Region {
        /// The name.
        region: String,
    },
    /// An AWS archive could not be downloaded.
    #[error("{url}: {reason}; {hint}")]
    Transfer {
        /// The URL.
        url: String,
        /// The cause.
        reason: String,
        /// The suggested next step.
        hint: String,
    },
    /// A source has no schema.
    #[error("{}: there is no *.json file in it; specify a folder or a zip archive of resource type schemas", path.display())]
    Empty {
        /// The folder or archive.
        path: PathBuf,
    },
}

impl FetchError {
    /// Whether pip or npm is missing or could not download a package.
    pub fn is_unavailable(&self) -> bool {
        matches!(self, Self::NoPython { .. } | Self::Pip { .. } | Self::NoNpm { .. } | Self::Npm { .. })
    }

    /// Returns a function that wraps an I/O error about `path`.
    pub(super) fn file(action: &'static str, path: impl Into<PathBuf>) -> impl FnOnce(io::Error) -> Self {
        let path = path.into();
        move |source| Self::File { action, path, source }
    }
}
