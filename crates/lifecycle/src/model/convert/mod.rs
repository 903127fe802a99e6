//! Converts property names between the SDK and CloudFormation.
//!
//! Keys of maps and free-form JSON are user data and are never renamed. Secrets are unwrapped; unknowns are errors.

pub(crate) mod from_cfn;
pub(crate) mod to_cfn;

pub use from_cfn::VERBATIM_KEYS;

pub use from_cfn::from_cfn;
pub(crate) use to_cfn::kind_name;
pub use to_cfn::{MAX_EXACT_INTEGER, Select, to_cfn, value_to_cfn};

/// The maximum nesting depth, which prevents stack overflows.
pub(crate) const MAX_DEPTH: usize = value::MAX_DEPTH;

/// A value that cannot be converted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ConvertError {
    /// The value's type differs from the schema's, or a list that stands for a map lacks distinct keys.
    #[error("{path}: expected {expected}, found {found}")]
    Kind {
        /// The `/`-separated property path.
        path: String,
        /// The schema's type.
        expected: &'static str,
        /// The value's type.
        found: String,
    },
    /// The value has no JSON representation.
    #[error("{path}: {kind} cannot be sent to AWS")]
    NoForm {
        /// The property path.
        path: String,
        /// The kind of value.
        kind: String,
    },
    /// A double cannot represent the integer exactly.
    #[error("{path}: integers beyond 2^53 lose precision; pass the value as a string if the service accepts one")]
    Inexact {
        /// The property path.
        path: String,
    },
    /// The value is nested too deeply.
    #[error("{path}: nested deeper than {MAX_DEPTH} levels")]
    TooDeep {
        /// The top-level property.
        path: String,
    },
    /// The model is not a JSON object.
    #[error("expected the resource model to be a JSON object, found {found}")]
    NoObject {
        /// The model's JSON type.
        found: &'static str,
    },
}

impl ConvertError {
    /// Prepends `step` to the error's path.
    pub fn under(mut self, step: &str) -> Self {
        match &mut self {
            Self::Kind { path, .. } | Self::NoForm { path, .. } | Self::Inexact { path } => {
                *path = if path.is_empty() { step.to_owned() } else { format!("{step}/{path}") };
            }
            // The full path would be too long to be useful.
            Self::TooDeep { path } => *path = step.to_owned(),
            Self::NoObject { .. } => {}
        }
        self
    }
}
