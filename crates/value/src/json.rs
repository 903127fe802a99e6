//! Converts values to and from plain JSON.
//!
//! Secrets and outputs are unwrapped, and unknowns become null. Use the codec in `protocol` to preserve them.

use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::Number;

use crate::asset::{Asset, AssetSource};
use crate::path::{PropertyPath, Segment};
use crate::{Error, MAX_DEPTH, Map, Value};

/// The key that marks an object as a special value, such as an asset.
pub const SIGNATURE_KEY: &str = "4dabf18193072939515e22adb298388d";

/// The signature of an asset.
pub const ASSET_SIGNATURE: &str = "c44067f5952c0a294b673a41bacd8c17";

/// Converts a value to plain JSON.
///
/// Integers are written without a fraction. An asset becomes an object with its signature, hash and source.
///
/// # Errors
///
/// [`Error::NoJsonForm`] for an archive, a resource reference or a non-finite number.
pub fn to_json(value: &Value) -> Result<serde_json::Value, Error> {
    convert(value).map_err(Unrepresentable::into_error)
}

/// Converts a property map to plain JSON.
///
/// # Errors
///
/// See [`to_json`].
pub fn map_to_json(properties: &Map) -> Result<serde_json::Value, Error> {
    convert_map(properties).map_err(Unrepresentable::into_error)
}

/// Converts JSON to a value, without interpreting signatures or unknown sentinels.
///
/// Integers beyond 2^53 are rounded. Nesting must not exceed [`MAX_DEPTH`], which [`parse`] enforces.
pub fn from_json(json: &serde_json::Value) -> Value {
    match json {
        serde_json::Value::Null => Value::Null,
        serde_json::Value::Bool(value) => Value::Bool(*value),
        serde_json::Value::Number(value) => Value::Number(value.as_f64().unwrap_or(f64::NAN)),
        serde_json::Value::String(value) => Value::String(value.clone()),
        serde_json::Value::Array(items) => items.iter().map(from_json).collect(),
        serde_json::Value::Object(properties) => {
            Value::Object(properties.iter().map(|(key, value)| (key.clone(), from_json(value))).collect())
        }
    }
}

/// Reads a JSON document straight into a value; otherwise like [`from_json`].
///
/// # Errors
///
/// [`Error::Json`] when the text is not JSON or is nested deeper than [`MAX_DEPTH`].
pub fn parse(text: &[u8]) -> Result<Value, Error> {
    let to_error = |error: serde_json::Error| Error::Json { reason: error.to_string() };
    let mut reader = serde_json::Deserializer::from_slice(text);
    // Replace serde_json's limit of 128 levels with ours.
    reader.disable_recursion_limit();
    let value = DepthLimited { remaining: MAX_DEPTH }.deserialize(&mut reader).map_err(to_error)?;
    reader.end().map_err(to_error)?;
    Ok(value)
}

/// The JSON number for a double: an integer if it is one that fits in 64 bits, so that `3` is not written as `3.0`.
///
/// Returns `None` for NaN and the infinities, which JSON cannot express.
pub fn number(value: f64) -> Option<Number> {
    // The bounds are exclusive because casts saturate: 2^63 would become 2^63 - 1.
    const LIMIT: f64 = 9_223_372_036_854_775_808.0;
    if value.fract() == 0.0 && value.abs() < LIMIT {
        Some(Number::from(value as i64))
    } else if value.fract() == 0.0 && value > 0.0 && value < 2.0 * LIMIT {
        Some(Number::from(value as u64))
    } else {
        Number::from_f64(value)
    }
}

/// A conversion error. The path is collected in reverse.
struct Unrepresentable {
    kind: &'static str,
    path: Vec<Segment>,
}

impl Unrepresentable {
    fn new(kind: &'static str) -> Self {
        Self { kind, path: Vec::new() }
    }

    fn under(mut self, segment: Segment) -> Self {
        self.path.push(segment);
        self
    }

    fn into_error(mut self) -> Error {
        self.path.reverse();
        let path = match self.path.is_empty() {
            true => "value".to_owned(),
            false => crate::error::shorten(&PropertyPath::from(self.path).to_string()),
        };
        Error::NoJsonForm { path, kind: self.kind }
    }
}

fn convert(value: &Value) -> Result<serde_json::Value, Unrepresentable> {
    Ok(match value {
        Value::Null | Value::Unknown(_) => serde_json::Value::Null,
        Value::Bool(value) => serde_json::Value::Bool(*value),
        Value::Number(value) => {
            serde_json::Value::Number(number(*value).ok_or(Unrepresentable::new("a number that is not finite"))?)
        }
        Value::String(value) => serde_json::Value::String(value.clone()),
        Value::Array(items) => {
            let convert_item = |(index, item)| convert(item).map_err(|error| error.under(Segment::Index(index)));
            serde_json::Value::Array(items.iter().enumerate().map(convert_item).collect::<Result<_, _>>()?)
        }
        Value::Object(properties) => convert_map(properties)?,
        Value::Secret(inner) => convert(inner)?,
        Value::Output(output) => match &output.value {
            None => serde_json::Value::Null,
            Some(value) => convert(value)?,
        },
        Value::Asset(asset) => convert_asset(asset),
        Value::Archive(_) => return Err(Unrepresentable::new("an archive")),
        Value::Reference(_) => return Err(Unrepresentable::new("a resource reference")),
    })
}

fn convert_map(properties: &Map) -> Result<serde_json::Value, Unrepresentable> {
    let mut object = serde_json::Map::new();
    for (key, value) in properties {
        let value = convert(value).map_err(|error| error.under(Segment::Key(key.clone())))?;
        object.insert(key.clone(), value);
    }
    Ok(serde_json::Value::Object(object))
}

fn convert_asset(asset: &Asset) -> serde_json::Value {
    let mut object = serde_json::Map::new();
    object.insert(SIGNATURE_KEY.into(), ASSET_SIGNATURE.into());
    if let Some(hash) = &asset.hash {
        object.insert("hash".into(), hash.as_str().into());
    }
    match &asset.source {
        AssetSource::Text(text) => object.insert("text".into(), text.as_str().into()),
        AssetSource::Path(path) => object.insert("path".into(), path.as_str().into()),
        AssetSource::Uri(uri) => object.insert("uri".into(), uri.as_str().into()),
        AssetSource::Elided => None,
    };
    serde_json::Value::Object(object)
}

/// Deserializes a value with a depth limit.
#[derive(Clone, Copy)]
struct DepthLimited {
    remaining: usize,
}

impl DepthLimited {
    fn inner<E: serde::de::Error>(self) -> Result<Self, E> {
        match self.remaining.checked_sub(1) {
            Some(remaining) => Ok(Self { remaining }),
            None => Err(E::custom(format_args!("nested deeper than {MAX_DEPTH} levels"))),
        }
    }
}

impl<'de> DeserializeSeed<'de> for DepthLimited {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for DepthLimited {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Bool(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(Value::Number(value as f64))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(Value::Number(value as f64))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(Value::Number(value))
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(Value::String(value.to_owned()))
    }

    fn visit_string<E>(self, value: String) -> Result<Value, E> {
        Ok(Value::String(value))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut access: A) -> Result<Value, A::Error> {
        let inner = self.inner()?;
        let mut items = Vec::new();
        while let Some(item) = access.next_element_seed(inner)? {
            items.push(item);
        }
        Ok(Value::Array(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Value, A::Error> {
        let inner = self.inner()?;
        let mut properties = Map::new();
        while let Some(key) = access.next_key::<String>()? {
            properties.insert(key, access.next_value_seed(inner)?);
        }
        Ok(Value::Object(properties))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]
    use serde_json::json;

    use super::*;
    use crate::{Archive, Output, Unknown};

    #[test]
    fn converts_to_plain_json() {
        check(
            Value::object([("a", Value::secret(Value::object([("b", 1.into())]))), ("c", Unknown::String.into())]),
            json!({"a": {"b": 1}, "c": null}),
        );
        check(vec![Value::Null, true.into(), "x".into()].into(), json!([null, true, "x"]));
        check(Value::Output(Box::new(Output { value: Some(2.into()), secret: true, ..Output::default() })), json!(2));
        check(Value::Output(Box::default()), json!(null));
        let asset = Asset { hash: Some("h".into()), ..Asset::text("t") };
        check(asset.into(), json!({SIGNATURE_KEY: ASSET_SIGNATURE, "hash": "h", "text": "t"}));

        #[track_caller]
        fn check(value: Value, expected: serde_json::Value) {
            assert_eq!(to_json(&value).unwrap(), expected);
        }
    }

    #[test]
    fn integers_print_without_a_fraction() {
        check(3.0, "3");
        check(-0.0, "0");
        check(0.5, "0.5");
        check(9_007_199_254_740_992.0, "9007199254740992");
        check(-9_007_199_254_740_993.0, "-9007199254740992");
        check(18_446_744_073_709_549_568.0, "18446744073709549568");
        check(1e300, "1e+300");

        #[track_caller]
        fn check(value: f64, expected: &str) {
            assert_eq!(to_json(&value.into()).unwrap().to_string(), expected);
        }
    }

    #[test]
    fn unrepresentable_value_reports_its_path() {
        let value = Value::object([("a", vec![Value::Null, Value::secret(Archive::path("x"))].into())]);
        assert_eq!(to_json(&value).unwrap_err().to_string(), "a[1]: an archive cannot be written as JSON");
        let error = to_json(&f64::NAN.into()).unwrap_err().to_string();
        assert_eq!(error, "value: a number that is not finite cannot be written as JSON");
    }

    #[test]
    fn json_round_trips() {
        let json = json!({"a": [1, 2.5, null, true, "x"], "b": {}});
        let value = from_json(&json);
        assert_eq!(to_json(&value).unwrap(), json);
        assert_eq!(parse(json.to_string().as_bytes()).unwrap(), value);
    }

    #[test]
    fn depth_is_limited_while_reading() {
        let nested = |depth: usize| [vec![b'['; depth], vec![b']'; depth]].concat();
        assert!(parse(&nested(MAX_DEPTH)).is_ok());
        let error = parse(&nested(MAX_DEPTH + 1)).unwrap_err().to_string();
        assert!(error.contains("nested deeper than 512 levels"), "{error}");
        assert!(parse(&vec![b'['; 1_000_000]).is_err());
        assert!(parse(b"1 2").is_err());
    }
}
