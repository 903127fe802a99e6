//! The lock file, which pins the schema and documentation packages.

use std::fs;
use std::path::Path;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::FetchError;
use super::npm::NpmPackage;

/// `cf-schemas/lock.json`: the package of schemas that everything is generated from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Lock {
    /// Location of this file's JSON Schema, for editors.
    #[serde(rename = "$schema", default)]
    pub json_schema: Option<String>,
    /// The package registry.
    pub registry: Registry,
    /// Name of the package.
    pub package: String,
    /// Its version.
    pub version: String,
    /// Name of the file that is downloaded.
    pub file: String,
    /// SHA-256 of the file, in hexadecimal digits.
    pub sha256: String,
    /// Number of resource schemas in the package.
    pub schemas: usize,
    /// Number of region files in the package.
    pub providers: usize,
    /// The documentation package. Without it, descriptions come from the schemas.
    pub documentation: Option<NpmPackage>,
}

/// A schema package registry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Registry {
    /// PyPI, or the index that pip is configured to use.
    Pypi,
}

impl Lock {
    /// Reads the lock file at `path`.
    ///
    /// # Errors
    ///
    /// [`FetchError::File`], [`FetchError::Lock`] and [`FetchError::LockField`].
    pub fn read(path: &Path) -> Result<Self, FetchError> {
        let text = fs::read(path).map_err(FetchError::file("read", path))?;
        let lock: Self =
            serde_json::from_slice(&text).map_err(|source| FetchError::Lock { path: path.to_owned(), source })?;
        let is_hash = lock.sha256.len() == 64 && lock.sha256.chars().all(|digit| digit.is_ascii_hexdigit());
        check_fields(
            path,
            &[
                ("package", &lock.package, is_plain(&lock.package), PLAIN),
                ("version", &lock.version, is_plain(&lock.version), PLAIN),
                ("file", &lock.file, is_plain(&lock.file), PLAIN),
                ("sha256", &lock.sha256, is_hash, "it must have 64 hexadecimal digits"),
            ],
        )?;
        if let Some(documentation) = &lock.documentation {
            documentation.check(path)?;
        }
        Ok(lock)
    }
}

/// The format of package names, versions and file names, which must be safe as arguments and path components.
pub(super) const PLAIN: &str = "it must be a letter or digit, then letters, digits, '.', '_', '-', '+' or '!'";

pub(super) fn is_plain(text: &str) -> bool {
    let is_valid = |character: char| character.is_ascii_alphanumeric() || ".-_+!".contains(character);
    text.starts_with(|first: char| first.is_ascii_alphanumeric()) && text.chars().all(is_valid)
}

/// Rejects the first invalid field. Columns: name, value, validity, expected format.
pub(super) fn check_fields(
    path: &Path,
    fields: &[(&'static str, &String, bool, &'static str)],
) -> Result<(), FetchError> {
    match fields.iter().find(|(_, _, is_valid, _)| !is_valid) {
        None => Ok(()),
        Some((field, value, _, form)) => {
            Err(FetchError::LockField { path: path.to_owned(), field, value: (*value).clone(), form })
        }
    }
}
