//! Translated expressions, with enough structure to merge them into strings and references.

use crate::packages::types::Ty;
use crate::syntax::writer::Yaml;

/// The type of an expression, as far as its syntax shows it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Unknown,
    /// A resource, the result of a provider function, or a part of one. Its type is in a schema.
    Remote,
    /// An object whose keys the checker knows.
    Object,
    /// Config whose keys are data.
    Map,
    Boolean,
    Number,
    String,
}

pub(super) enum Term {
    /// A constant string.
    Text(String),
    /// A constant null, boolean or number.
    Scalar(String, Kind),
    /// The content of a `${…}`.
    Path(String, Kind),
    /// A string with references, in YAML's notation.
    Template(String),
    Other(Yaml, Kind),
}

impl Term {
    pub fn null() -> Self {
        Self::Scalar("null".to_owned(), Kind::Unknown)
    }

    pub fn number(value: f64) -> Self {
        let is_positional = value == 0.0 || (1e-6..1e21).contains(&value.abs());
        Self::Scalar(if is_positional { value.to_string() } else { format!("{value:e}") }, Kind::Number)
    }

    pub fn list(items: impl IntoIterator<Item = Self>) -> Self {
        Self::Other(Yaml::list(items.into_iter().map(Self::into_yaml)), Kind::Unknown)
    }

    pub fn mapping<'k>(entries: impl IntoIterator<Item = (&'k str, Self)>) -> Self {
        Self::Other(Yaml::mapping(entries.into_iter().map(|(key, value)| (key, value.into_yaml()))), Kind::Unknown)
    }

    /// Calls `fn::NAME`.
    pub fn call(name: &str, argument: Self, result: Kind) -> Self {
        Self::Other(Yaml::mapping([(&*format!("fn::{name}"), argument.into_yaml())]), result)
    }

    pub fn kind(&self) -> Kind {
        match self {
            Self::Text(_) | Self::Template(_) => Kind::String,
            Self::Scalar(_, kind) | Self::Path(_, kind) | Self::Other(_, kind) => *kind,
        }
    }

    pub fn integer(&self) -> Option<i64> {
        if let Self::Scalar(text, Kind::Number) = self { text.parse().ok() } else { None }
    }

    /// Applies PCL's implicit conversions: of a known number or boolean to a string, and of a constant string back.
    pub fn convert(self, expected: &Ty) -> Self {
        match (self, expected) {
            (term, Ty::Enum(enumeration)) => term.convert(&enumeration.base),
            (Self::Scalar(text, Kind::Boolean | Kind::Number), Ty::String) => Self::Text(text),
            (term, Ty::String) if matches!(term.kind(), Kind::Boolean | Kind::Number) => {
                Self::call("toJSON", term, Kind::String)
            }
            (Self::Text(text), Ty::Boolean) if text == "true" || text == "false" => Self::Scalar(text, Kind::Boolean),
            (Self::Text(text), Ty::Number) => match text.parse() {
                Ok(number) if f64::is_finite(number) => Self::number(number),
                _ => Self::Text(text),
            },
            (term, _) => term,
        }
    }

    pub fn into_yaml(self) -> Yaml {
        match self {
            Self::Text(text) => Yaml::String(escape(&text)),
            Self::Scalar(text, _) => Yaml::Plain(text),
            Self::Path(path, _) => Yaml::String(format!("${{{path}}}")),
            Self::Template(text) => Yaml::String(text),
            Self::Other(yaml, _) => yaml,
        }
    }
}

/// Doubles every `$` if any of them would start a reference or an escape.
pub(super) fn escape(text: &str) -> String {
    if text.contains("${") || text.contains("$$") { text.replace('$', "$$") } else { text.to_owned() }
}

/// Returns the accessor for `key`, such as `.a` or `["a.b"]`. A key that ends with a backslash has none.
pub(super) fn accessor(key: &str) -> Option<String> {
    if is_simple_name(key) {
        return Some(format!(".{key}"));
    }
    subscript(key)
}

pub(super) fn subscript(key: &str) -> Option<String> {
    (!key.ends_with('\\')).then(|| format!("[\"{}\"]", key.replace('"', "\\\"")))
}

pub(super) fn is_simple_name(name: &str) -> bool {
    name.starts_with(|first: char| first.is_alphabetic() || first == '_')
        && name.chars().all(|character| character.is_alphanumeric() || matches!(character, '_' | '-'))
}
