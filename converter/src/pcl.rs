//! The part of PCL, Pulumi's intermediate language, that converted programs use.

mod print;
mod text;

pub(crate) use print::print;
pub(crate) use text::text;

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Term {
    Null,
    Boolean(bool),
    Number(String),
    /// Use [`text`] for a string from a template.
    String(String),
    Interpolation(Vec<Term>),
    Name(String),
    List(Vec<Term>),
    Object(Vec<(String, Term)>),
    Attribute(Box<Term>, String),
    Index(Box<[Term; 2]>),
    Call(&'static str, Vec<Term>),
    /// The condition and both branches.
    Choice(Box<[Term; 3]>),
    Operation(Operator, Vec<Term>),
    Not(Box<Term>),
    /// A list without its null items.
    Present(Vec<Term>),
    /// From a list of objects, the second property of those whose first property equals the string.
    Matching(Box<Term>, [&'static str; 2], String),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Operator {
    Equal,
    NotEqual,
    And,
    Or,
}

pub(crate) struct Declaration {
    pub comments: Vec<String>,
    pub body: Body,
}

pub(crate) enum Body {
    Local(String, Term),
    Block { keyword: &'static str, labels: Vec<String>, attributes: Vec<(String, Term)>, options: Vec<(String, Term)> },
}

impl Term {
    pub fn string(text: impl Into<String>) -> Self {
        Self::String(text.into())
    }

    pub fn name(name: impl Into<String>) -> Self {
        Self::Name(name.into())
    }

    pub fn choice(condition: Self, then: Self, otherwise: Self) -> Self {
        Self::Choice(Box::new([condition, then, otherwise]))
    }

    /// Calls a function of the provider and selects a property of its result.
    pub fn invoke(function: &str, arguments: Vec<(&str, Self)>, result: &str) -> Self {
        let arguments = arguments.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        let token = Self::String(format!("aws-native:index:{function}"));
        Self::Call("invoke", vec![token, Self::Object(arguments)]).attribute(result)
    }

    /// A value that fails when the program runs.
    pub fn placeholder(note: &str) -> Self {
        Self::Call("notImplemented", vec![Self::String(comment_text(note).replace(['\n', '$', '%'], " "))])
    }

    pub fn attribute(self, name: &str) -> Self {
        Self::Attribute(Box::new(self), name.to_owned())
    }

    pub fn index(self, key: Self) -> Self {
        Self::Index(Box::new([self, key]))
    }

    pub fn negated(self) -> Self {
        match self {
            Self::Boolean(value) => Self::Boolean(!value),
            Self::Not(operand) => *operand,
            Self::Operation(Operator::Equal, operands) => Self::Operation(Operator::NotEqual, operands),
            Self::Operation(Operator::NotEqual, operands) => Self::Operation(Operator::Equal, operands),
            other => Self::Not(Box::new(other)),
        }
    }
}

/// Removes whatever could end a comment in a target language, except `\n`, at which the generators start a new one.
///
/// JavaScript ends a line at U+2028, `*/` ends the comment of a component's input, and Java decodes `\u000a` anywhere.
pub(crate) fn comment_text(text: &str) -> String {
    let ends_line = |it: char| it != '\n' && (it.is_control() || matches!(it, '\u{2028}' | '\u{2029}'));
    let text = text.replace(ends_line, " ").replace("*/", "* /").replace("\\u", "\\ u");
    text.trim().lines().map(str::trim_end).collect::<Vec<_>>().join("\n")
}
