//! Skipped schemas.

use crate::source::error::LowerError;
use cfn::SchemaError;

/// A schema that produced no resource.
#[derive(Debug)]
pub struct Skip {
    /// The type name, if it could be read.
    pub type_name: Option<String>,
    /// The file it came from.
    pub file: String,
    /// The reason.
    pub reason: SkipReason,
}

/// The reason for skipping a schema.
#[derive(Debug, thiserror::Error)]
pub enum SkipReason {
    /// Cloud Control cannot create, read and delete the type.
    #[error("not provisionable: no {missing} handler")]
    NotProvisionable {
        /// The missing handlers, joined with commas.
        missing: String,
    },
    /// The type is not in the list of supported types.
    #[error("not in the list of supported types")]
    NotListed,
    /// Another file describes the same type.
    #[error("#/typeName: {first} describes the same type; remove one of the two files")]
    Duplicate {
        /// The file that came first.
        first: String,
    },
    /// The resource's token, its getter's token or its Rust identifier is already in use.
    #[error("{first} has the name {name} already")]
    NameTaken {
        /// The token.
        name: String,
        /// The type or built-in token that has the name.
        first: String,
    },
    /// The file cannot be read, or describes a type that a standalone package cannot manage.
    #[error("{reason}")]
    Unavailable {
        /// The cause and a hint.
        reason: String,
    },
    /// The schema cannot be parsed.
    #[error("{0}{hint}", hint = hint(.0))]
    Unreadable(#[from] SchemaError),
    /// The schema cannot be lowered.
    #[error(transparent)]
    Unsupported(#[from] LowerError),
}

fn hint(error: &SchemaError) -> &'static str {
    match error {
        SchemaError::Keyword { .. } => "; fix it upstream or with an overlay",
        SchemaError::NotJson { .. } => "; replace the file with valid UTF-8 JSON, or remove it",
        SchemaError::TooDeep { .. } => "; fix it upstream, or remove the file",
        SchemaError::NotAnObject { .. } => "; put the schema of one resource type into the file, or remove it",
        SchemaError::TypeName { .. } => "; fix it upstream, or remove the file",
    }
}

impl SkipReason {
    /// Returns the type name that the error carries.
    pub(crate) fn type_name(&self) -> Option<&str> {
        match self {
            SkipReason::Unreadable(error) => error.type_name(),
            SkipReason::NotProvisionable { .. }
            | SkipReason::NotListed
            | SkipReason::Duplicate { .. }
            | SkipReason::NameTaken { .. }
            | SkipReason::Unavailable { .. }
            | SkipReason::Unsupported(_) => None,
        }
    }

    /// Whether the schema is defective, as opposed to unlisted or unsupported by Cloud Control.
    pub fn is_defect(&self) -> bool {
        match self {
            SkipReason::NotProvisionable { .. } | SkipReason::NotListed => false,
            SkipReason::Duplicate { .. }
            | SkipReason::NameTaken { .. }
            | SkipReason::Unavailable { .. }
            | SkipReason::Unreadable(_)
            | SkipReason::Unsupported(_) => true,
        }
    }
}

/// Returns a skipped schema's type name, or else its file name.
pub fn name(skip: &Skip) -> &str {
    skip.type_name.as_deref().unwrap_or(&skip.file)
}
