//! Errors from lowering a schema.

/// Hint for a schema that exceeds a limit.
const REMEDY: &str = "simplify it upstream or with an overlay";

/// A well-formed schema that cannot be lowered to a resource. [`crate::Skip`] adds the type name.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LowerError {
    /// A definition is recursive without an intervening object. In a package schema, only object types can be
    /// recursive.
    #[error(
        "#/definitions/{definition} refers to itself without an object in between, which a package schema cannot \
         express; wrap it in an object, or allow any value (`{{}}`), upstream or with an overlay"
    )]
    Circular {
        /// The definition's name.
        definition: String,
    },
    /// References and inline schemas nest too deeply.
    #[error("{pointer}: types nest deeper than {limit} levels; {REMEDY}")]
    TooDeep {
        /// JSON pointer to the property or definition that was followed last.
        pointer: String,
        /// The limit.
        limit: usize,
    },
    /// The schema expands to an unreasonable number of types.
    #[error("{pointer}: the schema expands to more than {limit} nodes; {REMEDY}")]
    TooLarge {
        /// JSON pointer to the property at which the limit was exceeded.
        pointer: String,
        /// The limit.
        limit: usize,
    },
    /// A property or type name is not a valid identifier.
    #[error(
        "{pointer}: {name:?} is not a valid SDK identifier (an ASCII letter, then letters, digits and `_`); rename it \
         upstream or with an overlay"
    )]
    Name {
        /// JSON pointer to the property or definition.
        pointer: String,
        /// The invalid name.
        name: String,
    },
    /// Two properties map to the same SDK name.
    #[error(
        "{pointer}: {first} and {second} of {place} both become {sdk_name}; remove or rename one of them upstream or \
         with an overlay"
    )]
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
