//! The JSON document in which processes, containers and instances return credentials.

use std::time::SystemTime;

use aws_credential_types::Credentials;
use aws_smithy_types::date_time::{DateTime, Format};
use serde_json::{Map, Value};

/// The largest document that is read.
pub(super) const MAX_BYTES: usize = 1024 * 1024;

/// A parsed document. Field names are case-insensitive, as in Go. Errors never quote the content.
pub(super) struct Document(Map<String, Value>);

impl Document {
    pub(super) fn parse(bytes: &[u8]) -> Result<Self, String> {
        serde_json::from_slice(bytes).map(Self).map_err(|_| "the response is not a JSON object".to_owned())
    }

    pub(super) fn field(&self, name: &str) -> Option<&Value> {
        self.0.iter().find_map(|(key, value)| key.eq_ignore_ascii_case(name).then_some(value))
    }

    /// The credentials, with the session token taken from `token_field`.
    pub(super) fn credentials(&self, token_field: &str) -> Result<Credentials, String> {
        let string = |name| self.field(name).and_then(Value::as_str).filter(|value| !value.is_empty());
        let invalid = |name| format!("the response has no valid {name}");
        let required = |name| string(name).ok_or_else(|| invalid(name));
        let time = |text| SystemTime::try_from(DateTime::from_str(text, Format::DateTimeWithOffset).ok()?).ok();
        let expiry = string("Expiration").map(|text| time(text).ok_or_else(|| invalid("Expiration"))).transpose()?;
        let token = string(token_field).map(str::to_owned);
        Ok(Credentials::new(required("AccessKeyId")?, required("SecretAccessKey")?, token, expiry, "document"))
    }
}
