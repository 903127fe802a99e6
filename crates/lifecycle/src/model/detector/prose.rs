//! Recognizes generated strings in text that is otherwise meant to be read, such as a description or a policy's condition.

use serde_json::Value as Json;

use super::{harmless, names};

const MIN_RANDOM_LENGTH: usize = 10;
/// The beginnings of public ids that look random: those of organizations, roles and users.
const PUBLIC_PREFIXES: [&str; 4] = ["o-", "ou-", "AROA", "AIDA"];

/// `is_public` tells whether a word is the generated name or id of a resource.
pub(super) fn has_random(text: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    random_words(text, is_public).next().is_some()
}

pub(super) fn random_words<'t>(text: &'t str, is_public: &dyn Fn(&str) -> bool) -> impl Iterator<Item = &'t str> {
    let words = text.split(|it: char| it.is_whitespace() || "\"'`,;()[]{}<>=".contains(it));
    words.map(|word| word.trim_end_matches(['.', ':'])).filter(|word| word.len() >= MIN_RANDOM_LENGTH).filter(|word| {
        let is_reference =
            PUBLIC_PREFIXES.iter().any(|it| word.starts_with(it)) || harmless::is_reference(word) || is_public(word);
        let mut parts = word.split(['/', ':', '.', '*']).filter(|part| !harmless::is_reference(part));
        !is_reference && parts.any(|part| is_random_part(part) && !is_public(part))
    })
}

/// Searches the descriptions and conditions of a document that a property holds as a string.
pub(super) fn document_has_random(text: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    fn within(value: &Json, is_prose: bool, is_public: &dyn Fn(&str) -> bool) -> bool {
        match value {
            Json::Object(members) => {
                members.iter().any(|(key, it)| within(it, is_prose || names::is_prose(key), is_public))
            }
            Json::Array(items) => items.iter().any(|it| within(it, is_prose, is_public)),
            Json::String(text) => is_prose && has_random(text, is_public),
            _ => false,
        }
    }
    text.trim_start().starts_with('{') && serde_json::from_str(text).is_ok_and(|it| within(&it, false, is_public))
}

fn is_random_part(part: &str) -> bool {
    let is_uuid = part.len() == 36 && part.bytes().all(|it| it.is_ascii_hexdigit() || it == b'-');
    is_uuid || part.split(|it: char| !it.is_ascii_alphanumeric()).any(is_random)
}

/// A run of ASCII letters and digits is random if it is hexadecimal, or has few words, short syllables or many numbers.
fn is_random(run: &str) -> bool {
    // The CDK ends a logical id with a hash, and repeats it in descriptions.
    let (start, end) = run.split_at(run.len().saturating_sub(8));
    let has_hash = start.contains(|it: char| it.is_ascii_lowercase() && !it.is_ascii_hexdigit())
        && end.bytes().all(|it| matches!(it, b'0'..=b'9' | b'A'..=b'F'));
    let run = if has_hash { start } else { run };
    if run.len() < MIN_RANDOM_LENGTH || run.bytes().all(|it| it.is_ascii_digit()) {
        return false;
    }
    let syllables = syllables(run);
    let is_word = |it: &&&str| it.len() >= 3 && it.contains(|it| "aeiouyAEIOUY".contains(it)) && harmless::is_word(it);
    let in_words: usize = syllables.iter().filter(is_word).map(|it| it.len()).sum();
    run.bytes().all(|it| it.is_ascii_hexdigit())
        || in_words * 5 < run.len() * 2
        || syllables.len() * 3 > run.len()
        || syllables.iter().filter(|it| is_number(it)).count() >= 3
}

fn is_number(text: &str) -> bool {
    text.starts_with(|it: char| it.is_ascii_digit())
}

/// Divides `myHTTPProxy2` into `my`, `HTTP`, `Proxy` and `2`.
fn syllables(run: &str) -> Vec<&str> {
    let bytes = run.as_bytes();
    let is_start = |at: &usize| {
        let starts_word = bytes.get(at + 1).is_some_and(u8::is_ascii_lowercase) || bytes[at - 1].is_ascii_lowercase();
        bytes[*at].is_ascii_digit() != bytes[at - 1].is_ascii_digit()
            || (bytes[*at].is_ascii_uppercase() && starts_word)
    };
    let bounds: Vec<_> = [0].into_iter().chain((1..run.len()).filter(is_start)).chain([run.len()]).collect();
    bounds.windows(2).map(|pair| &run[pair[0]..pair[1]]).collect()
}

#[cfg(test)]
mod tests {
    use rand_chacha::rand_core::{Rng as _, SeedableRng as _};

    use super::*;

    #[test]
    fn nearly_all_generated_tokens_are_recognized() {
        const ALPHABET: &[u8] = b"0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
        let mut random = rand_chacha::ChaCha8Rng::seed_from_u64(1);
        for (symbols, length) in [(16, 32), (36, 32), (62, 20), (62, 40)] {
            let mut token =
                || String::from_iter((0..length).map(|_| char::from(ALPHABET[random.next_u32() as usize % symbols])));
            let missed = (0..1000).filter(|_| !has_random(&format!("key {}.", token()), &|_| false)).count();
            assert!(missed <= 20, "{missed} of 1000 tokens of {length} from {symbols} symbols");
        }
    }

    #[test]
    fn names_and_ids_are_not_random() {
        for text in [
            "Allows CloudFormation to call AWSLambdaBasicExecutionRole (internationalization, überall)",
            "from shopStackAlbSecurityGroup4B5C6D7E:80 and sg-0123456789abcdef0.",
            "repo:example/shop:ref:refs/heads/main",
            "arn:aws:cloudfront::123456789012:distribution/E2QWRUHAPOMQZL",
            "o-a1b2c3d4e5/r-ab12/ou-ab12-11111111/*",
            "bucket-owner-full-control ${aws:PrincipalTag/team} 2012-10-17T00:00:00Z 123456789012",
        ] {
            assert!(!has_random(text, &|_| false), "{text}");
        }
    }
}
