//! Run-time checks of a value's kind.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use value::json::SIGNATURE_KEY;
use value::{Map, Reference, Urn, Value};

use crate::config::parse_number;
use crate::diagnostic::{Diagnostic, Result, Span, error};

/// A value without marks, and the location of the expression that produced it.
#[derive(Clone, Copy)]
pub(super) struct Operand<'v> {
    pub value: &'v Value,
    pub span: Span,
}

impl<'v> Operand<'v> {
    pub fn new(value: &'v Value, span: Span) -> Self {
        Self { value, span }
    }

    pub fn string(self) -> Result<&'v str> {
        self.value.as_str().ok_or_else(|| self.expected("a string"))
    }

    /// Returns the bytes of a string, which need not be UTF-8.
    pub fn bytes(self) -> Result<Vec<u8>> {
        let encoded = self.value.get("value").and_then(Value::as_str).filter(|_| is_byte_string(self.value));
        encoded.and_then(|text| BASE64_STANDARD.decode(text).ok()).map_or_else(|| self.string().map(Vec::from), Ok)
    }

    /// Also accepts a string that spells a boolean, as properties do.
    pub fn boolean(self) -> Result<bool> {
        self.value.as_bool().or_else(|| self.value.as_str()?.parse().ok()).ok_or_else(|| self.expected("a boolean"))
    }

    /// Also accepts a string that spells a number, as properties do.
    pub fn number(self) -> Result<f64> {
        let number = self.value.as_number().or_else(|| parse_number(self.value.as_str()?)?.as_number());
        number.ok_or_else(|| self.expected("a number"))
    }

    pub fn list(self) -> Result<&'v [Value]> {
        self.value.as_array().ok_or_else(|| self.expected("a list"))
    }

    pub fn object(self) -> Result<&'v Map> {
        self.value.as_object().ok_or_else(|| self.expected("an object"))
    }

    pub fn items(self) -> Result<impl Iterator<Item = Self>> {
        Ok(self.list()?.iter().map(move |value| Self { value, ..self }))
    }

    pub fn fields(self) -> Result<impl Iterator<Item = (&'v str, Self)>> {
        Ok(self.object()?.iter().map(move |(key, value)| (key.as_str(), Self { value, ..self })))
    }

    pub fn strings(self) -> Result<Vec<String>> {
        self.items()?.map(|item| item.string().map(str::to_owned)).collect()
    }

    pub fn resource(self) -> Result<&'v Reference> {
        if let Value::Reference(reference) = self.value { Ok(reference) } else { Err(self.expected("a resource")) }
    }

    pub fn urn(self) -> Result<Urn> {
        Urn::parse(&self.resource()?.urn).map_err(|cause| error(self.span, cause.to_string()))
    }

    pub fn expected(self, expected: &str) -> Diagnostic {
        error(self.span, format!("expected {expected}, found {}", describe(self.value)))
    }
}

/// Whether `value` is a string that is not UTF-8. The codec leaves those in their envelope, and no other value.
pub(super) fn is_byte_string(value: &Value) -> bool {
    value.get(SIGNATURE_KEY).is_some()
}

pub(super) fn describe(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "a boolean",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "a list",
        Value::Object(_) if is_byte_string(value) => "binary data",
        Value::Object(_) => "an object",
        Value::Asset(_) => "an asset",
        Value::Archive(_) => "an archive",
        Value::Reference(_) => "a resource",
        Value::Unknown(_) => "a value that is not known yet",
        Value::Secret(_) | Value::Output(_) => "an output",
    }
}
