//! Schema parsing errors.

/// An error parsing a resource schema.
#[derive(Debug, thiserror::Error)]
pub enum SchemaError {
    /// The input is not valid JSON.
    #[error("the schema is not valid JSON: {source}")]
    NotJson {
        /// The parser error, with line and column.
        #[source]
        source: serde_json::Error,
    },
    /// The document exceeds the JSON parser's nesting limit.
    #[error("the schema nests deeper than 127 levels at line {line} column {column}")]
    TooDeep {
        /// 1-based line number.
        line: usize,
        /// 1-based column, in bytes.
        column: usize,
    },
    /// The document is not a JSON object.
    #[error("the schema is {found}, not an object")]
    NotAnObject {
        /// The actual JSON type, such as `an array`.
        found: &'static str,
    },
    /// `typeName` is missing or invalid.
    #[error(
        "the schema has no typeName of the form Organization::Service::Resource, each part of 2 to 64 letters and digits \
         (found {found})"
    )]
    TypeName {
        /// The actual value as truncated JSON, or `nothing`.
        found: String,
    },
    /// A keyword has an invalid value, or a subschema is deeper than [`crate::schema::MAX_DEPTH`].
    #[error("{type_name} at {pointer}: {reason}")]
    Keyword {
        /// The type the document describes.
        type_name: String,
        /// JSON pointer to the value, as a fragment (`#/properties/Name/type`).
        pointer: String,
        /// The expected and actual value.
        reason: String,
    },
}

impl SchemaError {
    /// The CloudFormation type name, if parsing got that far.
    pub fn type_name(&self) -> Option<&str> {
        match self {
            SchemaError::Keyword { type_name, .. } => Some(type_name),
            SchemaError::NotJson { .. }
            | SchemaError::TooDeep { .. }
            | SchemaError::NotAnObject { .. }
            | SchemaError::TypeName { .. } => None,
        }
    }
}
