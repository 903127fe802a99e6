//! The errors that the service reports to clients.

use std::fmt::Display;
use std::io;
use std::path::{Path, PathBuf};

pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    /// `location` names the culprit, such as a request field, a path in the IR, a CLI flag or a provider.
    #[error("{location}: {reason}")]
    Invalid { location: String, reason: String },
    #[error("cannot access {}: {cause}", path.display())]
    Io { path: PathBuf, cause: io::Error },
    #[error("{0}; reinstall the provider plugin (for aws-native, with `pulumi-resource-aws-native install`)")]
    Schema(#[from] package_schema::Error),
    #[error("stack {0:?} is locked by another operation; wait for it to finish, then retry")]
    Locked(String),
    #[error("stack {0:?} is locked by the engine of a server that was killed; wait for it to stop, then retry")]
    EngineRunning(String),
    /// `locks` has one line for each lock, which starts with its name.
    #[error(
        "stack {stack:?} is locked by a process that may be running; wait for it, or, if it is gone, run \
         `ubx-pulumi unlock IR_FILE LOCK --stack {stack}` with any `--backend` of this call and the name of its lock:\n{locks}"
    )]
    BackendLocked { stack: String, locks: String },
    #[error(
        "stack {stack:?} has interrupted creates that this store did not start ({names}), and Apply would create them \
         again; apply through a server of the store that started them, which resumes them, or, if that store is lost, \
         delete those resources in AWS and run `ubx-pulumi unlock IR_FILE interrupted-creates --stack {stack}` with any \
         `--backend` of this call"
    )]
    ForeignCreates { stack: String, names: String },
    #[error("stack {stack:?} does not exist in {backend}; check the stack name and the backend")]
    MissingStack { stack: String, backend: String },
    #[error("no passphrase is set; start the server with PULUMI_CONFIG_PASSPHRASE or PULUMI_CONFIG_PASSPHRASE_FILE")]
    MissingPassphrase,
    #[error("incorrect passphrase for {0}; start the server with the original PULUMI_CONFIG_PASSPHRASE")]
    WrongPassphrase(&'static str),
    /// The engine, a plugin or Python failed.
    #[error("{0}")]
    Process(String),
    #[error("the operation was canceled; run it again to finish")]
    Canceled,
}

impl Error {
    pub(crate) fn invalid(location: impl Display, reason: impl Display) -> Self {
        Self::Invalid { location: location.to_string(), reason: reason.to_string() }
    }

    /// Reports an unknown name and suggests a similar known one, if any.
    pub(crate) fn unknown<'a>(
        location: impl Display,
        noun: &str,
        name: &str,
        known: impl IntoIterator<Item = &'a str>,
    ) -> Self {
        let hint = match package_schema::closest(name, known) {
            Some(closest) => format!("did you mean {closest:?}?"),
            None => "check the spelling".to_owned(),
        };
        Self::invalid(location, format!("unknown {noun} {name:?}; {hint}"))
    }

    /// Returns a function that adds `path` to an I/O error.
    pub(crate) fn io(path: impl AsRef<Path>) -> impl Fn(io::Error) -> Self {
        move |cause| Self::Io { path: path.as_ref().to_owned(), cause }
    }
}
