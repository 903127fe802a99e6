//! The encodings in which a service may echo a secret.

use std::fmt::Write as _;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value as Json;

/// Shorter encodings would match by chance.
const MIN_LENGTH: usize = 4;
/// Shorter lines and Base64 fragments are too common to redact.
const MIN_FRAGMENT_LENGTH: usize = 8;
/// Longer secrets are matched only verbatim and JSON-escaped.
const MAX_ENCODED_LENGTH: usize = 16 * 1024;

/// Returns `text` and its other encodings. Those can repeat, which the matcher ignores.
///
/// | encoding | found in |
/// |---|---|
/// | verbatim, trimmed, single lines | plain messages |
/// | escaped once or twice, with `\u` for non-ASCII characters or `<`, `>` and `&` | embedded JSON |
/// | percent-encoded, with spaces as `%20` or `+` | URLs and forms |
/// | standard and URL-safe Base64, at any offset | headers, user data |
pub(crate) fn encodings(text: &str) -> Vec<String> {
    let mut found = vec![text.to_owned()];
    let is_short = text.len() <= MAX_ENCODED_LENGTH;
    let mut plain = vec![text];
    if is_short {
        plain.push(text.trim());
        plain.extend(text.lines().map(str::trim).filter(|line| line.len() >= MIN_FRAGMENT_LENGTH && *line != text));
    }
    for plain in plain {
        let once = escaped(plain);
        let mut candidates = vec![plain.to_owned(), escaped(&once), escape_non_ascii(&once), escape_html(&once), once];
        if is_short {
            candidates.extend(["%20", "+"].map(|space| percent_encode(plain).replace("%20", space)));
            for piece in base64(plain.as_bytes()) {
                candidates.push(piece.replace('+', "-").replace('/', "_"));
                candidates.push(piece);
            }
        }
        found.extend(candidates.into_iter().filter(|encoding| encoding.len() >= MIN_LENGTH && encoding != text));
    }
    found
}

/// Escapes `text` as a JSON string, without the surrounding quotes.
fn escaped(text: &str) -> String {
    let quoted = Json::from(text).to_string();
    quoted.get(1..quoted.len() - 1).unwrap_or_default().to_owned()
}

fn escape_non_ascii(json: &str) -> String {
    let mut text = String::with_capacity(json.len());
    for c in json.chars() {
        if c.is_ascii() {
            text.push(c);
        } else {
            for unit in c.encode_utf16(&mut [0; 2]) {
                let _ = write!(text, "\\u{unit:04x}");
            }
        }
    }
    text
}

fn escape_html(json: &str) -> String {
    json.replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026")
}

fn percent_encode(text: &str) -> String {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');
    utf8_percent_encode(text, RESERVED).to_string()
}

/// Returns, for each of the three alignments, the Base64 characters that depend only on `bytes`.
fn base64(bytes: &[u8]) -> Vec<String> {
    let piece = |offset: usize| {
        let mut padded = vec![0; offset];
        padded.extend(bytes);
        let encoded = aws_smithy_types::base64::encode(&padded);
        // A character encodes six bits. Skip those that share bits with neighboring data.
        let (first, last) = ((offset * 8).div_ceil(6), padded.len() * 8 / 6);
        encoded.get(first..last).unwrap_or_default().to_owned()
    };
    (0..3).map(piece).filter(|piece| piece.len() >= MIN_FRAGMENT_LENGTH).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_encoding_is_covered() {
        let text = "pä ss/<w>\"ö\n";
        let found = encodings(text);
        assert_eq!(found[0], text);
        for echoed in [
            "pä ss/<w>\"ö".to_owned(),
            r#"pä ss/<w>\"ö\n"#.to_owned(),
            r#"pä ss/<w>\\\"ö\\n"#.to_owned(),
            r#"p\u00e4 ss/<w>\"\u00f6\n"#.to_owned(),
            r#"pä ss/\u003cw\u003e\"ö\n"#.to_owned(),
            "p%C3%A4%20ss%2F%3Cw%3E%22%C3%B6%0A".to_owned(),
            "p%C3%A4+ss%2F%3Cw%3E%22%C3%B6%0A".to_owned(),
        ] {
            assert!(found.contains(&echoed), "{echoed} in {found:?}");
        }
        for (before, behind) in [("", ""), ("u:", ""), ("us:", "x"), ("user:", "more")] {
            let encoded = aws_smithy_types::base64::encode(format!("{before}{text}{behind}"));
            for echoed in [encoded.replace('+', "-").replace('/', "_"), encoded] {
                assert!(found.iter().any(|encoding| echoed.contains(encoding.as_str())), "{echoed} in {found:?}");
            }
        }
    }

    #[test]
    fn long_lines_are_matched_separately() {
        let found = encodings("-----BEGIN KEY-----\n  canary line one\r\nend\n");
        assert!(found.iter().any(|text| text == "canary line one") && found.iter().all(|text| text != "end"));
        assert_eq!(encodings("hunter22").iter().filter(|text| *text == "hunter22").count(), 1);
    }

    #[test]
    fn short_secrets_have_no_short_encodings() {
        for text in ["", "a", "\"", "é", "on", "abc"] {
            let found = encodings(text);
            assert!(found[1..].iter().all(|encoding| encoding.len() >= MIN_LENGTH), "{found:?}");
        }
    }
}
