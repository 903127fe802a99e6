//! Operators and loops, which extend the reference host's language.

use std::ops::RangeInclusive;

use super::{Expr, Name};

/// The prefix of the extension functions. A plain `fn::if` would be data to the reference host, which would deploy it.
/// With this prefix it is a function of the built-in package, and that host fails because it cannot find it.
pub(crate) const EXTENSION_PREFIX: &str = "fn::pulumi:";

/// A function that evaluates its own arguments, and reads only the parts of them that it needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Operator {
    And,
    Arithmetic(Arithmetic),
    Can,
    Compare(Comparison),
    Entries,
    Equals,
    If,
    Index,
    Lookup,
    Not,
    NotEquals,
    NotImplemented,
    Or,
    Range,
    ToString,
    Try,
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
        ("divide", Self::Arithmetic(Arithmetic::Divide)),
        ("entries", Self::Entries),
        ("equals", Self::Equals),
        ("greaterOrEqual", Self::Compare(Comparison::GreaterOrEqual)),
        ("greaterThan", Self::Compare(Comparison::GreaterThan)),
        ("if", Self::If),
        ("index", Self::Index),
        ("lessOrEqual", Self::Compare(Comparison::LessOrEqual)),
        ("lessThan", Self::Compare(Comparison::LessThan)),
        ("lookup", Self::Lookup),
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
    ];

    /// Returns the number and the usage of the arguments, or `None` if there is one argument that is not in a list.
    pub fn argument_list(self) -> Option<(RangeInclusive<usize>, &'static str)> {
        Some(match self {
            Self::Can | Self::Entries | Self::Not | Self::NotImplemented | Self::ToString => return None,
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

    pub fn exprs(&self) -> impl Iterator<Item = &Expr> {
        [&self.collection].into_iter().chain(&self.filter)
    }
}
