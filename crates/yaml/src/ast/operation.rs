//! Operators and loops, which extend the reference host's language.
//!
//! To add a function, add it to [`Operator`] and its table in this file, to the tables of `crates/yaml/README.md`, and to a
//! program in `crates/yaml/tests/operators.md`. The compiler then reports where its type and implementation are missing. Any
//! stage can record the use of an extension with `Diagnostics::extension`. Use `Builtin` only for the reference host's
//! functions, because that host deploys any other `fn::NAME` as data.

use std::ops::RangeInclusive;

use super::{Expr, Name};

/// The prefix of the extension functions. A plain `fn::if` would be data to the reference host, which would deploy it.
/// With this prefix it is a function of the built-in package, and that host fails because it cannot find it.
pub(crate) const EXTENSION_PREFIX: &str = "fn::pulumi:";

/// The start of a note of `notImplemented` that rejects a value of the config, and is no placeholder.
pub(crate) const INVALID_CONFIG: &str = "invalid config: ";

/// A function that evaluates its own arguments, and reads only the parts of them that it needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Operator {
    And,
    Arithmetic(Arithmetic),
    Can,
    Compare(Comparison),
    Concat,
    Contains,
    Element,
    Entries,
    Equals,
    Flatten,
    FromJson,
    If,
    Index,
    Lookup,
    Lower,
    Merge,
    Not,
    NotEquals,
    NotImplemented,
    Or,
    Range,
    ToString,
    Try,
    Upper,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Arithmetic {
    Add,
    Divide,
    Modulo,
    Multiply,
    Subtract,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Comparison {
    GreaterOrEqual,
    GreaterThan,
    LessOrEqual,
    LessThan,
}

impl Operator {
    /// The operators by their name after [`EXTENSION_PREFIX`].
    pub const ALL: &[(&str, Self)] = &[
        ("add", Self::Arithmetic(Arithmetic::Add)),
        ("and", Self::And),
        ("can", Self::Can),
        ("concat", Self::Concat),
        ("contains", Self::Contains),
        ("divide", Self::Arithmetic(Arithmetic::Divide)),
        ("element", Self::Element),
        ("entries", Self::Entries),
        ("equals", Self::Equals),
        ("flatten", Self::Flatten),
        ("fromJSON", Self::FromJson),
        ("greaterOrEqual", Self::Compare(Comparison::GreaterOrEqual)),
        ("greaterThan", Self::Compare(Comparison::GreaterThan)),
        ("if", Self::If),
        ("index", Self::Index),
        ("lessOrEqual", Self::Compare(Comparison::LessOrEqual)),
        ("lessThan", Self::Compare(Comparison::LessThan)),
        ("lookup", Self::Lookup),
        ("lower", Self::Lower),
        ("merge", Self::Merge),
        ("modulo", Self::Arithmetic(Arithmetic::Modulo)),
        ("multiply", Self::Arithmetic(Arithmetic::Multiply)),
        ("not", Self::Not),
        ("notEquals", Self::NotEquals),
        ("notImplemented", Self::NotImplemented),
        ("or", Self::Or),
        ("range", Self::Range),
        ("subtract", Self::Arithmetic(Arithmetic::Subtract)),
        ("toString", Self::ToString),
        ("try", Self::Try),
        ("upper", Self::Upper),
    ];

    /// Returns the number and the usage of the arguments, or `None` if there is one argument that is not in a list.
    pub fn argument_list(self) -> Option<(RangeInclusive<usize>, &'static str)> {
        Some(match self {
            Self::Can
            | Self::Concat
            | Self::Entries
            | Self::Flatten
            | Self::FromJson
            | Self::Lower
            | Self::Merge
            | Self::Not
            | Self::NotImplemented
            | Self::ToString
            | Self::Upper => return None,
            Self::Contains => (2..=2, "[COLLECTION, VALUE]"),
            Self::Element => (2..=2, "[LIST, INDEX]"),
            Self::And | Self::Or | Self::Try | Self::Arithmetic(Arithmetic::Add | Arithmetic::Multiply) => {
                (2..=usize::MAX, "[A, B, …]")
            }
            Self::Arithmetic(_) | Self::Compare(_) | Self::Equals | Self::NotEquals => (2..=2, "[A, B]"),
            Self::If => (3..=3, "[CONDITION, THEN, ELSE]"),
            Self::Index => (2..=usize::MAX, "[VALUE, KEY, …]"),
            Self::Lookup => (3..=3, "[VALUE, KEY, DEFAULT]"),
            Self::Range => (2..=2, "[START, END]"),
        })
    }
}

/// The header of a loop: `in`, `as` and `if`.
pub(crate) struct Loop {
    pub collection: Expr,
    /// The local for the key or index.
    pub key: Option<Name>,
    pub value: Name,
    pub filter: Option<Expr>,
}

/// A loop that builds a list, or an object if it has a `key`.
pub(crate) struct Comprehension {
    pub header: Loop,
    pub key: Option<Expr>,
    pub value: Expr,
}

impl Loop {
    pub fn locals(&self) -> Vec<&Name> {
        self.key.iter().chain([&self.value]).collect()
    }

    /// Returns the local for the key, or a name for a hint to use that hides no other.
    pub fn key_name(&self, suggestion: &str, is_declared: impl Fn(&str) -> bool) -> String {
        let mut name = suggestion.to_owned();
        while name == self.value.text || is_declared(&name) {
            name.push('_');
        }
        self.key.as_ref().map_or(name, |key| key.text.clone())
    }

    pub fn exprs(&self) -> impl Iterator<Item = &Expr> {
        [&self.collection].into_iter().chain(&self.filter)
    }
}
