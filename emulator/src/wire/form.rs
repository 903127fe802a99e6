//! URL-encoded forms and percent-encoding.

use axum::http::Method;
use axum::http::request::Parts;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// Returns the first decoded value of a key.
pub(crate) fn get(form: &str, key: &str) -> Option<String> {
    pairs(form).find(|(name, _)| name == key).map(|(_, value)| value)
}

/// Returns the decoded key-value pairs in order.
pub(crate) fn pairs(form: &str) -> impl Iterator<Item = (String, String)> {
    form_urlencoded::parse(form.as_bytes()).into_owned()
}

/// Returns the values of `KEY.1`, `KEY.2` and so on in numeric order, ignoring nested keys.
pub(crate) fn list(form: &str, key: &str) -> Vec<String> {
    let numbered = pairs(form).filter_map(|(name, value)| {
        let number = name.strip_prefix(key)?.strip_prefix('.')?.parse::<u32>().ok()?;
        Some((number, value))
    });
    let mut values: Vec<(u32, String)> = numbered.collect();
    values.sort();
    values.into_iter().map(|(_, value)| value).collect()
}

/// Decodes a URL path, in which `+` is literal.
pub(crate) fn decode_percent(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// Percent-encodes everything except letters, digits and `-._~`, as Signature Version 4 requires.
pub(crate) fn encode(text: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
    utf8_percent_encode(text, ESCAPED).to_string()
}

/// Like [`encode`], but preserves `/`.
pub(crate) fn encode_path(path: &str) -> String {
    encode(path).replace("%2F", "/")
}

/// Returns the parameters of a Query call from its body or, if that is not a form, its query string.
pub(crate) fn query_parameters(parts: &Parts, body: &[u8]) -> String {
    let kind = parts.headers.get("content-type").map(|kind| kind.as_bytes()).unwrap_or_default();
    if parts.method == Method::POST && kind.starts_with(b"application/x-www-form-urlencoded") {
        String::from_utf8_lossy(body).into_owned()
    } else {
        parts.uri.query().unwrap_or_default().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_decoded() {
        for (form, key, expected) in [
            ("Action=GetCallerIdentity&Version=2011-06-15", "Action", Some("GetCallerIdentity")),
            ("type=AWS%3A%3AS3%3A%3ABucket&identifier=a+b%7Cc", "identifier", Some("a b|c")),
            ("a=%zz%", "a", Some("%zz%")),
            ("a=%+1", "a", Some("% 1")),
            ("a", "a", Some("")),
            ("a=1", "b", None),
        ] {
            assert_eq!(get(form, key).as_deref(), expected, "{form}");
        }
    }

    #[test]
    fn lists_are_in_the_order_of_their_numbers() {
        let form = "Name.10=c&Name.2=b&Name.1=a&Name.1.Value=x&Names.1=y&Name=z";
        assert_eq!(list(form, "Name"), ["a", "b", "c"]);
    }

    #[test]
    fn paths_are_decoded_and_encoded() {
        assert_eq!(decode_percent("/a+b%20c%2Fd"), "/a+b c/d");
        assert_eq!(encode_path("/a b/é~"), "/a%20b/%C3%A9~");
    }
}
