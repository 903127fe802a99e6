//! Errors of Parameterize.

use std::fmt::Display;

use lowering::{Skip, SkipReason};

use super::{MAX_PARAMETER_BYTES, MAX_SCHEMA_BYTES, MIB};

#[derive(Debug, thiserror::Error)]
pub(crate) enum PackageError {
    /// The argument parser's message, or the help.
    #[error("{0}")]
    Usage(String),
    #[error(
        "invalid package name {0:?}; use up to 64 lowercase letters, digits and single hyphens, starting with a letter"
    )]
    InvalidName(String),
    #[error("the package name {0:?} is reserved; choose another, such as the vendor's name")]
    ReservedName(String),
    #[error("invalid package version {0:?}; use a version such as 1.2.0")]
    InvalidVersion(String),
    #[error("failed to read {origin}: {cause}; pass a JSON schema file, or a folder or zip archive of them")]
    Unreadable { origin: String, cause: String },
    #[error(
        "{path} contains no resource schema; only subfolders with an .rpdk-config are searched, and type configurations \
         are skipped{skipped}"
    )]
    NoSchemas { path: String, skipped: String },
    #[error(
        "failed to get the schema of {type_name}: {cause}; check that the type is registered or activated in the \
         account and region, which `--profile` and `--region` select"
    )]
    Registry { type_name: String, cause: String },
    /// One line per schema.
    #[error("cannot build a package from these schemas; fix or omit them:\n{0}")]
    Schemas(String),
    #[error("{0}: the schemas exceed {max} MiB in total; split them into several packages", max = MAX_SCHEMA_BYTES / MIB)]
    SchemasTooLarge(String),
    #[error(
        "package {0}: the compressed schemas exceed {max} MiB; split them into several packages",
        max = MAX_PARAMETER_BYTES / MIB
    )]
    ParameterTooLarge(String),
    #[error("package {0}: the parameter has an unknown format; upgrade the plugin, or run `pulumi package add` again")]
    UnknownFormat(String),
    #[error("package {name}: the parameter is corrupt ({cause}); run `pulumi package add` again")]
    Corrupt { name: String, cause: String },
}

impl PackageError {
    pub(super) fn unreadable(origin: impl Display, cause: impl Display) -> Self {
        Self::Unreadable { origin: origin.to_string(), cause: cause.to_string() }
    }

    pub(super) fn schema(origin: &str, cause: impl Display) -> Self {
        Self::Schemas(format!("  {origin}: {cause}"))
    }
}

impl From<Vec<Skip>> for PackageError {
    fn from(skips: Vec<Skip>) -> Self {
        let line = |Skip { type_name, file, reason }| match (reason, type_name) {
            // The parser's error names the type.
            (SkipReason::Unreadable(error), _) => format!("  {file}: {error}"),
            // The alternate form does not advise an overlay.
            (reason, type_name) => format!("  {file}: {}: {reason:#}", type_name.unwrap_or_default()),
        };
        Self::Schemas(skips.into_iter().map(line).collect::<Vec<_>>().join("\n"))
    }
}
