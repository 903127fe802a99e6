//! Properties that AWS returns both as a plain string and in Base64.

use value::{Map, Value};

const BASE64: &str = "Base64";

/// Whether `name` duplicates another property of `live` in another encoding and is the one to omit. The property that
/// `given` has is preferred, then the plain string if it is exact.
pub(crate) fn is_redundant_encoding(name: &str, given: &Map, live: &Map) -> bool {
    let plain = name.strip_suffix(BASE64).unwrap_or(name);
    let is_encoded = |key: &&String| key.strip_suffix(BASE64) == Some(plain);
    let Some(encoded) = live.keys().chain(given.keys()).find(is_encoded) else { return false };
    if given.contains_key(plain) || given.contains_key(encoded) {
        return !given.contains_key(name);
    }
    let text = |key: &str| live.get(key)?.unsecret().as_str();
    let is_plain_exact =
        text(plain).zip(text(encoded)).map(|(plain, base64)| aws_smithy_types::base64::encode(plain) == base64);
    // Omit the Base64 property if the plain one is exact, and the plain one otherwise.
    is_plain_exact == Some(name == encoded)
}

/// Whether two properties of an object are named like the encodings of one string.
pub(crate) fn are_encodings(one: &str, other: &str) -> bool {
    one.strip_suffix(BASE64) == Some(other) || other.strip_suffix(BASE64) == Some(one)
}

/// Whether `encoded` is the string `plain` in Base64.
pub(crate) fn encodes(encoded: &Value, plain: &Value) -> bool {
    let strings = encoded.unsecret().as_str().zip(plain.unsecret().as_str());
    strings.is_some_and(|(encoded, plain)| aws_smithy_types::base64::encode(plain) == encoded)
}

pub(crate) fn has_encoded_property(value: &Value) -> bool {
    value.as_object().is_some_and(|members| members.keys().any(|name| name.ends_with(BASE64)))
}
