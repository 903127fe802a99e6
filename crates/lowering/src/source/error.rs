//! Errors from lowering a schema.

use std::fmt;

/// A well-formed schema that cannot be lowered to a resource. [`crate::Skip`] adds the type name.
///
/// The message ends with where to make the fix. The alternate form, `{:#}`, is for a user's own schema, which has no
/// overlay.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LowerError {
    /// A definition leads back to itself through nothing but references.
    Circular {
        /// The definition's name.
        definition: String,
    },
    /// References and inline schemas nest too deeply.
    TooDeep {
        /// JSON pointer to the property or definition that was followed last.
        pointer: String,
        /// The limit.
        limit: usize,
    },
    /// The schema expands to an unreasonable number of types.
    TooLarge {
        /// JSON pointer to the property at which the limit was exceeded.
        pointer: String,
        /// The limit.
        limit: usize,
    },
    /// A property or type name is not a valid identifier.
    Name {
        /// JSON pointer to the property or definition.
        pointer: String,
        /// The invalid name.
        name: String,
    },
    /// Two properties map to the same SDK name.
    NameCollision {
        /// JSON pointer to the second property, or `#` if it was merged from several nodes.
        pointer: String,
        /// The resource or nested type.
        place: String,
        /// The property that came first.
        first: String,
        /// The property that came second.
        second: String,
        /// The SDK name of both.
        sdk_name: String,
    },
}

impl fmt::Display for LowerError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Circular { definition } => write!(
                f,
                "#/definitions/{definition} is only a reference to itself, and so describes no value; give it a \
                 type, or allow any value (`{{}}`),"
            ),
            Self::TooDeep { pointer, limit } => {
                write!(f, "{pointer}: types nest deeper than {limit} levels; simplify it")
            }
            Self::TooLarge { pointer, limit } => {
                write!(f, "{pointer}: the schema expands to more than {limit} nodes; simplify it")
            }
            Self::Name { pointer, name } => write!(
                f,
                "{pointer}: {name:?} is not a valid SDK identifier (an ASCII letter, then letters, digits and `_`); \
                 rename it"
            ),
            Self::NameCollision { pointer, place, first, second, sdk_name } => write!(
                f,
                "{pointer}: {first} and {second} of {place} both become {sdk_name}; remove or rename one of them"
            ),
        }?;
        f.write_str(if f.alternate() { " in the file" } else { " upstream or with an overlay" })
    }
}
