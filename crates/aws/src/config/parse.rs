//! Reads configuration values, which arrive either typed or as strings.

use std::collections::BTreeMap;

use lifecycle::model::convert::MAX_EXACT_INTEGER;
use value::{Map, Value};

use super::{ConfigError, keys};

/// Reads keys of one object; `prefix` names it in errors.
pub(super) struct Reader<'a> {
    values: &'a Map,
    prefix: &'static str,
}

impl<'a> Reader<'a> {
    /// Reads top-level keys.
    pub(super) fn new(values: &'a Map) -> Self {
        Self { values, prefix: "" }
    }

    /// Reads the properties of the compound setting `key`.
    pub(super) fn nested(values: &'a Map, key: &'static str) -> Self {
        Self { values, prefix: key }
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = (&'a str, &'a Value)> {
        self.values.iter().map(|(key, value)| (key.as_str(), value.unsecret()))
    }

    /// Nested keys are case-insensitive, as in the Go provider's JSON decoder. An exact match takes precedence.
    /// A declared property that is otherwise absent or null may be in snake_case.
    pub(super) fn get(&self, key: &str) -> Option<&'a Value> {
        #[cfg(development)]
        assert!(keys::is_declared(self.prefix, key), "undeclared setting {}", self.path(key));
        let matches = |name: &str| !self.prefix.is_empty() && name.eq_ignore_ascii_case(key);
        let find =
            |test: &dyn Fn(&str) -> bool| self.values.iter().find_map(|(name, value)| test(name).then_some(value));
        let found = self.values.get(key).or_else(|| find(&matches));
        if found.is_none_or(|value| value.unsecret().is_null()) && keys::properties(self.prefix).contains(&key) {
            return find(&|name| keys::is_snake_case_of(name, key)).or(found);
        }
        found
    }

    fn value(&self, key: &str) -> Result<Option<&'a Value>, ConfigError> {
        match self.get(key).map(Value::unsecret) {
            None | Some(Value::Null) => Ok(None),
            Some(Value::String(text)) if text.is_empty() => Ok(None),
            Some(Value::Unknown(_)) => Err(ConfigError::Unknown { key: self.path(key) }),
            Some(value) => Ok(Some(value)),
        }
    }

    /// Whether the value of `key` is marked secret as a whole.
    pub(super) fn is_secret(&self, key: &str) -> bool {
        self.get(key).is_some_and(Value::is_secret)
    }

    fn path(&self, key: &str) -> String {
        if self.prefix.is_empty() { key.to_owned() } else { format!("{}.{key}", self.prefix) }
    }

    fn type_error(&self, key: &str, expected: &str, found: &Value) -> ConfigError {
        ConfigError::Shape { key: self.path(key), reason: format!("expected {expected}, got {}", kind(found)) }
    }

    /// Returns `text`, the value of `key`, as a message may quote it.
    pub(super) fn shown<'t>(&self, key: &str, text: &'t str) -> &'t str {
        if self.is_secret(key) { "[secret]" } else { text }
    }

    pub(super) fn bad_integer(&self, key: &str, text: String, reason: &str) -> ConfigError {
        ConfigError::Integer { key: self.path(key), text: self.shown(key, &text).to_owned(), reason: reason.to_owned() }
    }

    /// Reads a string. Numbers and booleans are stringified.
    pub(super) fn text(&self, key: &str) -> Result<Option<String>, ConfigError> {
        match self.value(key)? {
            None => Ok(None),
            Some(Value::String(text)) => Ok(Some(text.clone())),
            Some(Value::Number(number)) => Ok(Some(number.to_string())),
            Some(Value::Bool(boolean)) => Ok(Some(boolean.to_string())),
            Some(other) => Err(self.type_error(key, "a string", other)),
        }
    }

    /// Reads a role ARN, trims it and validates it with `validate`.
    pub(super) fn role_arn(
        &self,
        key: &str,
        validate: impl Fn(&str) -> Result<(), String>,
    ) -> Result<Option<String>, ConfigError> {
        let Some(arn) = self.text(key)?.map(|arn| arn.trim().to_owned()).filter(|arn| !arn.is_empty()) else {
            return Ok(None);
        };
        validate(&arn).map_err(|reason| {
            let shown = if self.is_secret(key) { "the secret value".to_owned() } else { format!("{arn:?}") };
            ConfigError::Shape { key: self.path(key), reason: format!("{shown} {reason}") }
        })?;
        Ok(Some(arn))
    }

    /// Reads every non-null property as a string, preserving empty strings.
    pub(super) fn string_map(&self) -> Result<BTreeMap<String, String>, ConfigError> {
        let mut string_map = BTreeMap::new();
        for (key, value) in self.entries() {
            let text = match value {
                Value::String(text) => Some(text.clone()),
                _ => self.text(key)?,
            };
            string_map.extend(text.map(|text| (key.to_owned(), text)));
        }
        Ok(string_map)
    }

    pub(super) fn boolean(&self, key: &str) -> Result<Option<bool>, ConfigError> {
        match self.value(key)? {
            None => Ok(None),
            Some(Value::Bool(boolean)) => Ok(Some(*boolean)),
            Some(Value::String(text)) => match parse_boolean(text) {
                Some(boolean) => Ok(Some(boolean)),
                None => Err(ConfigError::Boolean { key: self.path(key), text: self.shown(key, text).to_owned() }),
            },
            Some(other) => Err(self.type_error(key, "true or false", other)),
        }
    }

    /// A boolean for which the Go provider reads any unrecognized string as false.
    pub(super) fn lenient_boolean(&self, key: &str) -> Result<Option<bool>, ConfigError> {
        match self.boolean(key) {
            Err(ConfigError::Boolean { .. }) => Ok(Some(false)),
            result => result,
        }
    }

    pub(super) fn integer(&self, key: &str) -> Result<Option<i64>, ConfigError> {
        let not_integer = |text: String| self.bad_integer(key, text, "expected an integer");
        match self.value(key)? {
            None => Ok(None),
            Some(Value::Number(number)) => {
                if number.fract() == 0.0 && number.abs() <= MAX_EXACT_INTEGER {
                    #[allow(clippy::cast_possible_truncation)] // an integer of at most 2^53
                    Ok(Some(*number as i64))
                } else {
                    Err(not_integer(number.to_string()))
                }
            }
            Some(Value::String(text)) => text.trim().parse().map(Some).map_err(|_| not_integer(text.clone())),
            Some(other) => Err(self.type_error(key, "an integer", other)),
        }
    }

    pub(super) fn object(&self, key: &str) -> Result<Option<Map>, ConfigError> {
        match self.compound(key, "an object")? {
            None => Ok(None),
            Some(Value::Object(object)) => Ok(Some(inherit_secrecy(object, self.is_secret(key)))),
            Some(other) => Err(self.type_error(key, "an object", &other)),
        }
    }

    /// Reads an object or a list of objects, skipping nulls.
    pub(super) fn objects(&self, key: &str) -> Result<Vec<Map>, ConfigError> {
        const EXPECTED: &str = "an object or a list of objects";
        let to_object = |value: &Value| match value.unsecret() {
            Value::Object(object) => Ok(inherit_secrecy(object.clone(), self.is_secret(key) || value.is_secret())),
            Value::Unknown(_) => Err(ConfigError::Unknown { key: self.path(key) }),
            other => Err(self.type_error(key, EXPECTED, other)),
        };
        match self.compound(key, EXPECTED)? {
            None => Ok(Vec::new()),
            Some(Value::Array(items)) => {
                items.iter().filter(|item| !item.unsecret().is_null()).map(to_object).collect()
            }
            Some(other) => Ok(vec![to_object(&other)?]),
        }
    }

    /// Reads a list of strings. Numbers and booleans are stringified.
    pub(super) fn strings(&self, key: &str) -> Result<Option<Vec<String>>, ConfigError> {
        match self.compound(key, "a list of strings")? {
            None => Ok(None),
            Some(Value::Array(items)) => self.stringified(key, &items).map(Some),
            Some(other) => Err(self.type_error(key, "a list of strings", &other)),
        }
    }

    /// Like [`Self::strings`], but an element may also be an object of strings. Returns the strings of each element.
    pub(super) fn string_groups(&self, key: &str) -> Result<Vec<Vec<String>>, ConfigError> {
        let group = |item: &Value| match item.unsecret() {
            Value::Object(object) => self.stringified(key, object.values()),
            _ => self.stringified(key, [item]),
        };
        match self.compound(key, "a list of strings")? {
            None => Ok(Vec::new()),
            Some(Value::Array(items)) => items.iter().map(group).collect(),
            Some(other) => Err(self.type_error(key, "a list of strings", &other)),
        }
    }

    fn stringified<'v>(
        &self,
        key: &str,
        items: impl IntoIterator<Item = &'v Value>,
    ) -> Result<Vec<String>, ConfigError> {
        let to_string = |item: &Value| match item {
            Value::String(text) => Ok(text.clone()),
            Value::Number(number) => Ok(number.to_string()),
            Value::Bool(boolean) => Ok(boolean.to_string()),
            Value::Unknown(_) => Err(ConfigError::Unknown { key: self.path(key) }),
            other => Err(self.type_error(key, "a list of strings", other)),
        };
        items.into_iter().map(Value::unsecret).filter(|item| !item.is_null()).map(to_string).collect()
    }

    /// Reads a compound value, parsing a string as JSON. `expected` describes the type in errors.
    pub(super) fn compound(&self, key: &str, expected: &str) -> Result<Option<Value>, ConfigError> {
        match self.value(key)? {
            None => Ok(None),
            Some(Value::String(text)) => match serde_json::from_str::<serde_json::Value>(text) {
                Ok(serde_json::Value::Null) => Ok(None),
                Ok(json) => Ok(Some(value::json::from_json(&json))),
                Err(error) => {
                    let reason = invalid_json(text, expected, &error);
                    Err(ConfigError::Shape { key: self.path(key), reason })
                }
            },
            Some(value) => Ok(Some(value.clone())),
        }
    }
}

/// Merges both sources. Secrets stay marked, because default tags end up in resource inputs.
pub(super) fn merge(args: &Map, variables: &BTreeMap<String, String>) -> Map {
    let mut values = Map::new();
    for (name, text) in variables {
        let key = name.strip_prefix("aws-native:config:").or_else(|| name.strip_prefix("aws-native:")).unwrap_or(name);
        values.insert(key.to_owned(), Value::String(text.clone()));
    }
    for (key, value) in args {
        if !value.unsecret().is_null() {
            values.insert(key.clone(), value.clone());
        } else if values.get(key).and_then(Value::as_str) == Some("null") {
            // `pulumi do` sends each unset setting as null, which the variables spell out.
            values.remove(key);
        }
    }
    values
}

/// Marks the members of a secret object, so that a nested reader knows that they are secret.
fn inherit_secrecy(object: Map, is_secret: bool) -> Map {
    if is_secret { object.into_iter().map(|(name, member)| (name, Value::secret(member))).collect() } else { object }
}

/// Accepts the same spellings as Pulumi's own tools.
fn parse_boolean(text: &str) -> Option<bool> {
    match text.trim() {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

/// Describes invalid JSON without quoting it, because it may contain secrets.
fn invalid_json(text: &str, expected: &str, error: &serde_json::Error) -> String {
    let position = format!("line {}, column {}", error.line(), error.column());
    match text.trim_start().starts_with(['[', '{']) {
        true if error.is_eof() => format!("expected {expected}, got incomplete JSON"),
        true => format!("expected {expected}, got invalid JSON at {position}"),
        false => format!("expected {expected}, got a plain string; write it as JSON, or set its fields with `--path`"),
    }
}

fn kind(value: &Value) -> &'static str {
    match value.unsecret() {
        Value::Null => "null",
        Value::Bool(_) => "a boolean",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "a list",
        Value::Object(_) => "an object",
        _ => "an unsupported value",
    }
}
