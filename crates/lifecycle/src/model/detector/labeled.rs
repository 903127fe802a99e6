//! Recognizes a generated string that a label marks as a credential, in any text, such as code or a document.
//!
//! A match turns the whole text into config, so a label alone is not enough, nor is a generated string alone.

use base64::Engine as _;

use super::{harmless, names, prose};

const MAX_LABEL_LENGTH: usize = 64;
const MAX_EXTENSION_LENGTH: usize = 4;
/// A shorter number in the URL of a webhook is a version or a year.
const MIN_ID_DIGITS: usize = 6;
/// The words that code puts between a label and its value, as in `token: string = …` or `headers["auth"].value == …`.
const FILLERS: [&str; 6] = ["b", "equals", "str", "string", "value", "values"];
/// The characters that join a label to its value.
const JOINERS: &str = " \t\r\n\"'`\\=:!,>([]";
/// The beginnings of references, in which a word such as `secret` precedes a generated name.
const REFERENCES: [&str; 2] = ["arn:", "resolve:"];

/// `is_public` tells whether a word is the generated name or id of a resource.
pub fn has_labeled(text: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    // A document in a string has its line breaks escaped.
    let text = text.replace("\\n", "\n");
    has_pair(&text, is_public) || has_webhook(&text, is_public) || text.lines().any(encodes_login)
}

/// Whether the name of a document's member marks its whole value.
pub(super) fn is_pair(label: &str, value: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    if label.eq_ignore_ascii_case("basic") && is_encoded_login(value) {
        return true;
    }
    value.chars().all(|it| is_word(it) || it == '=') && is_generated(value, is_public) && is_label(label, value)
}

fn has_pair(text: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    let mut label = "";
    let mut rest = text;
    while let Some(start) = rest.find(is_word) {
        let (gap, tail) = rest.split_at(start);
        let is_reference = REFERENCES.iter().any(|it| tail.starts_with(it));
        let is_end = |it: char| if is_reference { it.is_whitespace() || "\"'`,".contains(it) } else { !is_word(it) };
        let (word, after) = tail.split_at(tail.find(is_end).unwrap_or(tail.len()));
        rest = after;
        let is_joined = gap.chars().all(|it| JOINERS.contains(it)) && (!gap.contains('\n') || gap.contains(['=', ':']));
        // `mysql` takes its password without a space.
        let is_option = word.strip_prefix("-p").is_some_and(|value| is_generated(value, is_public));
        if is_option || (is_joined && is_pair(label, word, is_public)) {
            return true;
        }
        if is_reference {
            label = "";
        } else if !(is_joined && is_filler(word.trim_start_matches('.'))) {
            label = word;
        }
    }
    false
}

fn is_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || "_-+/.~".contains(character)
}

fn is_filler(word: &str) -> bool {
    FILLERS.iter().any(|it| word.eq_ignore_ascii_case(it))
}

fn is_label(word: &str, value: &str) -> bool {
    let name = word.rsplit(['.', '/']).find(|part| !is_filler(part)).unwrap_or_default();
    // `-----BEGIN PUBLIC KEY-----` and `publicKey` introduce nothing secret.
    let is_public = name.ends_with('-') || name.to_ascii_lowercase().contains("public") || names::is_public_token(name);
    name.len() <= MAX_LABEL_LENGTH && !is_public && harmless::is_labeled(name, value)
}

/// A file is not a credential, although the `Key` of an S3 object often is a hash with an extension.
fn is_generated(word: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    let has_extension = word.rsplit_once('.').is_some_and(|(_, end)| (1..=MAX_EXTENSION_LENGTH).contains(&end.len()));
    !has_extension && prose::has_random(word, is_public)
}

/// Recognizes the Base64 of `user:password`, which is too short or too regular to look generated.
fn is_encoded_login(word: &str) -> bool {
    let bytes = base64::engine::general_purpose::STANDARD_NO_PAD.decode(word.trim_end_matches('='));
    bytes.is_ok_and(|bytes| String::from_utf8(bytes).is_ok_and(|text| is_login(&text)))
}

/// Recognizes `"Basic " + btoa("user:password")`.
fn encodes_login(line: &str) -> bool {
    let arguments = line.split_once("Basic ").into_iter().flat_map(|(_, rest)| rest.split('(').skip(1));
    let mut literals = arguments.filter_map(|it| it.trim_start_matches(['b', '\\']).strip_prefix(['"', '\'']));
    literals.any(|it| it.split(['"', '\'']).next().is_some_and(|text| is_login(text) && !text.contains(['{', '%'])))
}

fn is_login(text: &str) -> bool {
    let is_pair = text.split_once(':').is_some_and(|(user, _)| !user.is_empty());
    is_pair && !text.contains(|it: char| it.is_control() || it.is_whitespace())
}

/// Recognizes a URL in which a generated part follows a word such as `hooks`. AWS's own URLs have names there.
fn has_webhook(text: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    let is_id = |part: &str| part.len() >= MIN_ID_DIGITS && part.bytes().all(|it| it.is_ascii_digit());
    let is_end = |it: char| it.is_whitespace() || "\"'`\\<>)".contains(it);
    text.split("://").skip(1).filter_map(|rest| rest.split(is_end).next()).any(|url| {
        let parts = url.split(['/', '?']);
        let is_aws = parts.clone().next().is_some_and(harmless::is_aws_host);
        let mut later = parts.skip_while(|part| !part.to_ascii_lowercase().contains("hook")).skip(1);
        !is_aws && later.any(|part| is_id(part) || is_generated(part, is_public))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_with_a_generated_string_is_a_credential() {
        for text in [
            r#"var expected = "Basic c3RhZ2U6c3VtbWVy";"#,
            "if (header != 'basic YTpiYw==') deny();",
            "const expected = 'Basic ' + btoa('stage:summer');",
            r#"{\"Header\": \"Bearer Zk3Jq8Lm2Xv9\"}"#,
            "if (request.headers['x-origin-key'].value !== 'Zk3Jq8Lm2Xv9') deny();",
            "if (headers.authorization.value === `Zk3Jq8Lm2Xv9`) allow();",
            "const hmacSalt: string =\n  '3f9c2ab07d1e4c55';",
            "steps:\\n  - run: login --token Zk3Jq8Lm2Xv9\\n",
            "datadog:\r\n  api_key: 3f9c2ab07d1e4c553f9c2ab07d1e4c55\r\n",
            r#"request.setHeader("X-Auth", "Zk3Jq8Lm2Xv9")"#,
            "signing_secret = b'Zk3Jq8Lm2Xv9'",
            "mysql -u root -pZk3Jq8Lm2Xv9 shop",
            "post('https://chat.example.com/hooks/Zk3Jq8Lm2Xv9')",
            "https://hooks.example.com/catch/4815162/abcde/",
        ] {
            assert!(has_labeled(text, &|_| false), "{text}");
        }
    }

    #[test]
    fn label_or_generated_string_alone_is_not() {
        for text in [
            "var build = 'Zk3Jq8Lm2Xv9'; // Basic authentication follows",
            "const token = request.headers.authorization; const id = '3f9c2ab07d1e4c55';",
            "return 'Basic ' + btoa(user + ':' + password);",
            r#"{"Bucket": "assets", "Key": "3f9c2ab07d1e4c553f9c2ab07d1e4c55.zip"}"#,
            r#"{"Resource": "arn:aws:secretsmanager:eu-west-1:123456789012:secret:Zk3Jq8Lm2Xv9-AbC123"}"#,
            r#"{"KeyId": "123e4567-e89b-42d3-a456-426614174000", "ClientToken": "Zk3Jq8Lm2Xv9"}"#,
            r#"{"Secret": "shop-Orders-7TqLm2VxR9aB"}"#,
            "-----BEGIN PUBLIC KEY----- MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8A",
            "# the key\nZk3Jq8Lm2Xv9",
            "https://sqs.eu-west-1.amazonaws.com/hooks/123456789012 https://example.com/webhooks/2024/orders",
            "ü key é\\ arn: ://",
        ] {
            assert!(!has_labeled(text, &|word| word == "shop-Orders-7TqLm2VxR9aB"), "{text}");
        }
    }
}
