//! Start-up and shutdown errors. Errors returned to API callers are in `api::error`.

use std::fmt;
use std::path::PathBuf;

use serde::Serialize;

/// An error from starting or stopping an emulator, or from loading schemas.
#[derive(Debug, thiserror::Error)]
pub enum EmulatorError {
    /// A schema directory, archive or bundle could not be read.
    #[error("--schemas {path}: {reason}", path = path.display())]
    SchemaSource {
        /// The directory, archive or file.
        path: PathBuf,
        /// The cause.
        reason: String,
    },
    /// Two files in one source define the same type.
    #[error("{type_name} is defined twice in {path}: {} and {}", files[0], files[1], path = path.display())]
    DuplicateType {
        /// The CloudFormation type.
        type_name: String,
        /// The source that contains both files.
        path: PathBuf,
        /// The two files.
        files: [String; 2],
    },
    /// The schemas have warnings and `--strict-schemas` is on.
    #[error("the schemas have warnings and --strict-schemas is on: {report}")]
    Strict {
        /// The warnings.
        report: SchemaReport,
    },
    /// An embedded data file is invalid, which is a bug in the emulator.
    #[error("emulator data file {file}: {reason}; please report this")]
    Data {
        /// The name of the file under `data/`.
        file: &'static str,
        /// The parse error.
        reason: String,
    },
    /// The options are invalid or inconsistent.
    #[error("{reason}")]
    Options {
        /// The error message.
        reason: String,
    },
    /// The state directory could not be opened or read.
    #[error("failed to read state: {reason}")]
    State {
        /// The cause.
        reason: String,
    },
    /// A write to the state directory failed.
    #[error("failed to persist state: {reason}")]
    Unkept {
        /// The storage error.
        reason: String,
    },
    /// The port could not be bound.
    #[error("cannot listen on {address}: {source}; choose another --port, or 0 for a free one")]
    Bind {
        /// The requested address.
        address: std::net::SocketAddr,
        /// The operating system error.
        #[source]
        source: std::io::Error,
    },
    /// The runtime, server thread or signal handlers could not be set up.
    #[error("cannot start the server: {source}")]
    Runtime {
        /// The operating system error.
        #[source]
        source: std::io::Error,
    },
}

impl EmulatorError {
    /// Returns the exit code: 2 for options, 3 for state, 4 for the port, 5 for schemas and data, otherwise 1.
    pub fn exit_code(&self) -> u8 {
        match self {
            EmulatorError::Options { .. } => 2,
            EmulatorError::State { .. } | EmulatorError::Unkept { .. } => 3,
            EmulatorError::Bind { .. } => 4,
            EmulatorError::SchemaSource { .. }
            | EmulatorError::DuplicateType { .. }
            | EmulatorError::Strict { .. }
            | EmulatorError::Data { .. } => 5,
            EmulatorError::Runtime { .. } => 1,
        }
    }
}

/// The result of checking every schema in a source.
#[derive(Debug, Default, Clone, Serialize)]
pub struct SchemaReport {
    /// The number of types.
    pub types: usize,
    /// The number of types that Cloud Control serves: those with create, read and delete handlers.
    pub provisionable: usize,
    /// One line for each problem with a file, type, pointer or pattern.
    pub warnings: Vec<String>,
}

impl SchemaReport {
    /// Whether there are no warnings.
    pub fn is_clean(&self) -> bool {
        self.warnings.is_empty()
    }
}

impl fmt::Display for SchemaReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}, {} of them provisionable, {}",
            counted(self.types, "type"),
            self.provisionable,
            counted(self.warnings.len(), "warning")
        )?;
        self.warnings.iter().try_for_each(|warning| write!(f, "\n{warning}"))
    }
}

fn counted(count: usize, thing: &str) -> String {
    format!("{count} {thing}{}", if count == 1 { "" } else { "s" })
}
