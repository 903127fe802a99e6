//! Parses YAML with source locations.

use std::fmt;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_saphyr::{Spanned, UserMessageFormatter};

/// A source location, printed as `file:line:column`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// Name of the file.
    pub file: String,
    /// One-based line.
    pub(crate) line: u64,
    /// One-based column, in characters.
    pub(crate) column: u64,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", self.file, self.line, self.column)
    }
}

/// Invalid YAML, or YAML of the wrong shape.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{place}: {message}")]
pub struct YamlError {
    /// The location.
    pub(crate) place: Place,
    /// The error message.
    pub(crate) message: String,
}

/// A value with its source location.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Located<T> {
    /// The value.
    pub value: T,
    line: u64,
    column: u64,
}

impl<T> Located<T> {
    /// Returns the value's location in `file`.
    pub fn place(&self, file: &str) -> Place {
        Place { file: file.to_owned(), line: self.line, column: self.column }
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Located<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let spanned = Spanned::<T>::deserialize(deserializer)?;
        let (line, column) = (spanned.referenced.line(), spanned.referenced.column());
        Ok(Self { value: spanned.value, line, column })
    }
}

impl<T: JsonSchema> JsonSchema for Located<T> {
    fn inline_schema() -> bool {
        T::inline_schema()
    }

    fn schema_name() -> std::borrow::Cow<'static, str> {
        T::schema_name()
    }

    fn schema_id() -> std::borrow::Cow<'static, str> {
        T::schema_id()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        T::json_schema(generator)
    }
}

/// Parses YAML strictly: only `true` and `false` are booleans, and duplicate keys are errors.
///
/// # Errors
///
/// [`YamlError`] locates the first problem.
pub fn read<T: DeserializeOwned>(file: &str, text: &str) -> Result<T, YamlError> {
    let options = serde_saphyr::options! { with_snippet: false, strict_booleans: true, coerce_quoted_scalars: true };
    serde_saphyr::from_str_with_options(text, options).map_err(|error| {
        let (line, column) = error.location().map_or((1, 1), |location| (location.line(), location.column()));
        // The default message contains advice for users of the library.
        let message = error.render_with_formatter(&UserMessageFormatter);
        let message = message.strip_suffix(&format!(" at line {line}, column {column}")).unwrap_or(&message);
        YamlError { place: Place { file: file.to_owned(), line, column }, message: message.to_owned() }
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Cage {
        name: Located<String>,
        #[serde(default)]
        animals: Vec<Located<serde_json::Value>>,
    }

    #[test]
    fn values_have_locations() {
        let cage: Cage = read("zoo.yaml", "# A cage.\nname: no\nanimals:\n  - {legs: 4}\n  - null\n").unwrap();
        assert_eq!(
            (cage.name.value.as_str(), cage.name.place("zoo.yaml").to_string().as_str()),
            ("no", "zoo.yaml:2:7")
        );
        let places: Vec<_> = cage.animals.iter().map(|animal| (animal.line, animal.column)).collect();
        assert_eq!(places, [(4, 5), (5, 5)]);
        assert_eq!(cage.animals[0].value, serde_json::json!({"legs": 4}));
    }

    #[test]
    fn quoted_numbers_and_booleans_are_accepted() {
        assert_eq!(read::<(u16, bool)>("zoo.yaml", "['4', \"true\"]").unwrap(), (4, true));
    }

    #[test]
    fn errors_have_locations() {
        let check = |text: &str, expected: &str| {
            assert_eq!(read::<Cage>("zoo.yaml", text).unwrap_err().to_string(), expected);
        };
        check("name: x\nlegs: 4\n", "zoo.yaml:2:1: unknown field `legs`, expected `name` or `animals`");
        check("name: x\nname: y\n", "zoo.yaml:2:1: duplicate mapping key `name` is not allowed here");
        check("name: [x]\n", "zoo.yaml:1:7: expected string scalar");
        check("name: x\n---\nname: y\n", "zoo.yaml:3:1: only single YAML document expected but multiple found");
        check("name: 'x\n", "zoo.yaml:1:7: unclosed quote");
    }
}
