//! Parses schema JSON and detects duplicate keys.

use super::Fault;
use crate::error::SchemaError;
use crate::location::escape_token;
use serde::de::{DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Number, Value};
use std::fmt;

const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Parses a document, ignoring a BOM. The last duplicate key wins, and each duplicate is reported as a [`Fault`].
///
/// # Errors
///
/// [`SchemaError::NotJson`] or [`SchemaError::TooDeep`].
pub fn document(text: &[u8]) -> Result<(Value, Vec<Fault>), SchemaError> {
    let mut faults = Vec::new();
    let mut deserializer = serde_json::Deserializer::from_slice(text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text));
    let reader = Reader { location: &Location::Root, faults: &mut faults };
    let parsed = reader.deserialize(&mut deserializer).and_then(|value| deserializer.end().map(|()| value));
    match parsed {
        Ok(value) => Ok((value, faults)),
        // serde_json exposes this condition only through its message.
        Err(error) if error.to_string().starts_with("recursion limit exceeded") => {
            Err(SchemaError::TooDeep { line: error.line(), column: error.column() })
        }
        Err(source) => Err(SchemaError::NotJson { source }),
    }
}

enum Location<'p> {
    Root,
    Key(&'p Location<'p>, &'p str),
    Index(&'p Location<'p>, usize),
}

impl Location<'_> {
    fn pointer(&self) -> String {
        match self {
            Location::Root => "#".to_owned(),
            Location::Key(parent, key) => format!("{}/{}", parent.pointer(), escape_token(key)),
            Location::Index(parent, index) => format!("{}/{index}", parent.pointer()),
        }
    }
}

struct Reader<'p, 'f> {
    location: &'p Location<'p>,
    faults: &'f mut Vec<Fault>,
}

impl<'de> DeserializeSeed<'de> for Reader<'_, '_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Reader<'_, '_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any JSON value")
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Bool(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(Value::Number(value.into()))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(Value::Number(value.into()))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(Number::from_f64(value).map_or(Value::Null, Value::Number))
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(Value::String(value.to_owned()))
    }

    fn visit_string<E>(self, value: String) -> Result<Value, E> {
        Ok(Value::String(value))
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut elements: A) -> Result<Value, A::Error> {
        let mut parsed = Vec::new();
        loop {
            let location = Location::Index(self.location, parsed.len());
            match elements.next_element_seed(Reader { location: &location, faults: &mut *self.faults })? {
                Some(element) => parsed.push(element),
                None => return Ok(Value::Array(parsed)),
            }
        }
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Value, A::Error> {
        let mut parsed = Map::new();
        while let Some(key) = entries.next_key::<String>()? {
            let location = Location::Key(self.location, &key);
            if parsed.contains_key(&key) {
                let what = "duplicate key, using the last value; remove the others at the \
                            schema's source";
                self.faults.push(Fault { pointer: location.pointer(), what: what.to_owned() });
            }
            let value = entries.next_value_seed(Reader { location: &location, faults: &mut *self.faults })?;
            parsed.insert(key, value);
        }
        Ok(Value::Object(parsed))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]

    use super::*;

    #[test]
    fn parses_like_serde_json() {
        for text in [
            "null",
            " [1, -2, 3.5, 1e400, 18446744073709551615, true, \"a\\u0041\\n\"]".replace("1e400", "1e40").as_str(),
            r#"{"b": {"a": [{}, []]}, "a": "x"}"#,
        ] {
            let (value, faults) = document(text.as_bytes()).unwrap();
            assert_eq!(value, serde_json::from_str::<Value>(text).unwrap());
            assert_eq!(faults, []);
        }
        assert_eq!(document(b"\xef\xbb\xbf{}").unwrap().0, serde_json::json!({}));
    }

    #[test]
    fn duplicate_keys_are_reported() {
        let text = r#"{"a": {"x/y": 1, "x/y": 2}, "b": [0, {"c": 1, "d": 2, "c": 3}], "a": {"x/y": 4}}"#;
        let (value, faults) = document(text.as_bytes()).unwrap();
        assert_eq!(value, serde_json::json!({"a": {"x/y": 4}, "b": [0, {"c": 3, "d": 2}]}));
        let pointers: Vec<&str> = faults.iter().map(|fault| fault.pointer.as_str()).collect();
        assert_eq!(pointers, ["#/a/x~1y", "#/b/1/c", "#/a"]);
    }

    #[test]
    fn invalid_json_is_an_error() {
        let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
        for (text, expected) in [
            (deep.as_bytes(), "the schema nests deeper than 127 levels at line 1 column 128"),
            (b"{", "the schema is not valid JSON: EOF while parsing an object at line 1 column 1"),
            (b"{} {}", "the schema is not valid JSON: trailing characters at line 1 column 4"),
            (b"\xff\xfe{}", "the schema is not valid JSON: expected value at line 1 column 1"),
        ] {
            assert_eq!(document(text).unwrap_err().to_string(), expected);
        }
    }
}
