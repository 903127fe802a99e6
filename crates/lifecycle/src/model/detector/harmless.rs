//! Recognizes the free values that are plainly harmless: references, numbers, addresses and short words.

use serde_json::Value as Json;

use super::names;

const MAX_TEXT_LENGTH: usize = 4096;
const MAX_PHRASE_LENGTH: usize = 20;
const MAX_NUMBER_LENGTH: usize = 18;
/// The length of an account's id.
const MAX_DIGITS: usize = 12;
/// The length of a count of tokens.
const MAX_COUNT_DIGITS: usize = 8;
const ID_PREFIXES: &str = "ami eipalloc eni fs fsap i igw lt nat pl rtb sg snap subnet tgw vol vpc vpce";
const AWS_DOMAINS: [&str; 4] = [".amazonaws.com", ".amazonaws.com.cn", ".cloudfront.net", ".on.aws"];
const DOMAINS: [&str; 7] = [".com", ".dev", ".internal", ".io", ".local", ".net", ".org"];
/// The beginnings of paths, media types and API Gateway's expressions.
const PATHS: &str = "/ ./ $ -- application/ text/ context. integration. method. stageVariables.";
/// The words that precede a credential, as in `Bearer swordfish` or `admin/swordfish`.
const SCHEMES: [&str; 2] = ["basic", "bearer"];
const USERS: [&str; 4] = ["admin", "administrator", "root", "sa"];
/// The options with which common clients take a password, a key or a token.
const SHORT_OPTIONS: [&str; 6] = ["-a", "-k", "-p", "-P", "-w", "-W"];

pub(super) fn is_harmless(name: &str, text: &str) -> bool {
    if text.is_empty() || is_arn(text) || is_switch(text) {
        return true;
    }
    if text.len() > MAX_TEXT_LENGTH || is_suspicious(name, text) {
        return false;
    }
    match serde_json::from_str(text) {
        Ok(document @ (Json::Object(_) | Json::Array(_))) => has_only_harmless(name, &document),
        _ => {
            let text = text.trim_matches('\'');
            let words: Vec<_> = text.split([' ', ',']).filter(|word| !word.is_empty()).collect();
            !has_labeled(&words) && !words.iter().copied().any(is_login) && text.split(',').map(str::trim).all(is_item)
        }
    }
}

/// Whether the name of a parameter, such as `/stripe/key`, suggests that this value is a credential.
pub(super) fn is_named_parameter(name: &str, text: &str) -> bool {
    let is_plain = text.is_empty() || is_switch(text) || text.split(',').all(is_reference);
    !is_plain && is_suspicious(&names::without_areas(name), text)
}

fn is_suspicious(name: &str, text: &str) -> bool {
    let is_count = text.len() <= MAX_COUNT_DIGITS && text.bytes().all(|it| it.is_ascii_digit());
    names::is_suspicious(name) && !(is_count && names::counts_tokens(name))
}

pub(super) fn is_switch(text: &str) -> bool {
    ["true", "false"].iter().any(|it| text.eq_ignore_ascii_case(it))
}

fn has_only_harmless(name: &str, value: &Json) -> bool {
    match value {
        Json::Object(members) => members.iter().all(|(key, it)| has_only_harmless(key, it)),
        Json::Array(items) => {
            !has_labeled(&Vec::from_iter(items.iter().filter_map(Json::as_str)))
                && items.iter().all(|it| has_only_harmless(name, it))
        }
        Json::String(text) => !super::is_doubtful(name, text),
        Json::Number(number) => !is_suspicious(name, &number.to_string()),
        Json::Bool(_) | Json::Null => true,
    }
}

fn has_labeled(words: &[&str]) -> bool {
    words.windows(2).any(|pair| is_labeled(pair[0], pair[1]))
}

/// Whether the word before a value makes it a credential, as in `Bearer swordfish` or `--requirepass swordfish`.
pub(super) fn is_labeled(label: &str, value: &str) -> bool {
    if value.is_empty() || value.starts_with("--") || is_arn(value) || label.contains(['=', ' ', '/', ':']) {
        return false;
    }
    if SHORT_OPTIONS.contains(&label) {
        // The same letters stand for a port or a directory.
        return !(value.starts_with(['/', '.', '-']) || value.parse::<u16>().is_ok());
    }
    SCHEMES.iter().any(|it| label.eq_ignore_ascii_case(it)) || is_suspicious(label, value)
}

/// Recognizes `bob:swordfish`, `admin/swordfish` and the `-pswordfish` of `mysql`, but neither `redis:6379` nor `/bin:/sbin`.
fn is_login(word: &str) -> bool {
    let is_pair = word.split_once(':').is_some_and(|(user, rest)| {
        !user.contains('/') && !rest.starts_with('/') && rest.contains(|it: char| it.is_ascii_alphabetic())
    });
    let has_user = word.split_once([':', '/']).is_some_and(|(it, _)| USERS.contains(&it.to_ascii_lowercase().as_str()));
    (is_pair && !is_reference(word)) || has_user || word.strip_prefix("-p").is_some_and(|rest| rest.len() > 3)
}

fn is_item(text: &str) -> bool {
    let is_phrase = text.len() <= MAX_PHRASE_LENGTH && has_only_words(text) && !names::has_inner_hint(text);
    let is_path = PATHS.split(' ').any(|start| text.starts_with(start)) && has_only_words(text);
    is_phrase || is_path || is_number(text) || is_reference(text)
}

pub(super) fn is_reference(text: &str) -> bool {
    is_arn(text) || is_id(text) || is_address(text)
}

fn is_arn(text: &str) -> bool {
    text.starts_with("arn:") && !text.contains([' ', '\n', ',', ';'])
}

/// Also a version, a date or a range of addresses.
fn is_number(text: &str) -> bool {
    let is_digits = |run: &str| run.len() <= MAX_DIGITS && run.bytes().all(|it| it.is_ascii_digit());
    text.len() <= MAX_NUMBER_LENGTH && text.split(['.', '-', ':', '/']).all(is_digits)
}

fn is_id(text: &str) -> bool {
    text.split_once('-').is_some_and(|(prefix, digits)| {
        let is_hex = [8, 17].contains(&digits.len()) && digits.bytes().all(|it| it.is_ascii_hexdigit());
        is_hex && ID_PREFIXES.split(' ').any(|it| it == prefix)
    })
}

/// A host or URL without a user, a query or a generated path.
fn is_address(text: &str) -> bool {
    let (scheme, rest) = text.split_once("://").unwrap_or(("", text));
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let (host, port) = authority.split_once(':').unwrap_or((authority, ""));
    let is_host = !scheme.is_empty() || DOMAINS.iter().any(|it| host.ends_with(it));
    (is_aws_host(host) || (is_host && has_only_words(host)))
        && has_only_words(scheme)
        && is_number(port)
        && path.split('/').all(|segment| is_number(segment) || has_only_words(segment))
}

pub(super) fn is_aws_host(host: &str) -> bool {
    AWS_DOMAINS.iter().any(|it| host.ends_with(it))
        && host.bytes().all(|it| it.is_ascii_alphanumeric() || b".-".contains(&it))
}

/// Whether text is a URL with a generated part or a query. Its host may be a reference, and `{proxy}` counts as a word.
pub(super) fn is_doubtful_url(text: &str, is_public: &dyn Fn(&str) -> bool) -> bool {
    let Some((scheme, rest)) = text.split_once("://") else { return false };
    let (host, path) = rest.split_at(rest.find(['/', ':']).unwrap_or(rest.len()));
    let host = if is_public(host) { "host" } else { host };
    let is_web = ["http", "https"].iter().any(|it| scheme.eq_ignore_ascii_case(it));
    is_web && !is_address(&format!("{scheme}://{host}{path}").replace(['{', '}', '+'], ""))
}

fn has_only_words(text: &str) -> bool {
    text.split([' ', '-', '_', '.', '/', ':', '*', '$']).all(is_word)
}

/// Accepts `orders`, `INFO`, `logLevel`, `ec2` and `8080`, but neither `hunter2` nor `xKqPzL`.
pub(super) fn is_word(word: &str) -> bool {
    let letters = word.trim_end_matches(|it: char| it.is_ascii_digit());
    let digits = word.len() - letters.len();
    if !letters.bytes().all(|it| it.is_ascii_alphabetic()) {
        return false;
    }
    if digits > 0 {
        return (letters.is_empty() && digits <= 5) || (letters.len() <= 3 && digits <= 2);
    }
    let is_pronounceable = letters.split(|it| "aeiouyAEIOUY".contains(it)).all(|consonants| consonants.len() <= 5);
    let mut humps = letters.split(|it: char| it.is_ascii_uppercase()).skip(1);
    let has_plain_case = !letters.contains(|it: char| it.is_ascii_lowercase()) || humps.all(|rest| !rest.is_empty());
    let capitals = letters.bytes().filter(u8::is_ascii_uppercase).count();
    is_pronounceable && has_plain_case && (capitals <= 1 || capitals == letters.len() || capitals * 3 <= letters.len())
}
