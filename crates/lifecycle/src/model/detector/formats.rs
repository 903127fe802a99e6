//! Recognizes credentials inside any text.

use super::names;

const MARKERS: [&str; 10] = [
    // Password hashes, as in htpasswd.
    "$2a$",
    "$2b$",
    "$2y$",
    "$apr1$",
    "PRIVATE KEY-----",
    // The middle of OpenAI's keys, also of those that start with only `sk-`.
    "T3BlbkFJ",
    "hooks.slack.com/services/",
    "discord.com/api/webhooks/",
    "events.pagerduty.com/integration/",
    ".webhook.office.com/",
];
/// The beginnings of well-known tokens. Bedrock's include their first Base64, because names start with `bedrock-api-key-`.
const PREFIXES: &str = "ABSKQmVkcm9j AIza bedrock-api-key-YmVkcm9j gho_ ghp_ ghs_ github_pat_ glpat- rk_live_ sk-ant- \
    sk-proj- sk_live_ sk_test_ whsec_ xoxb- xoxp-";
/// These also start names, such as `sk-admin-dashboard`, so they count only before a capital.
const AMBIGUOUS_PREFIXES: &str = "ghr_ ghu_ sk-admin- sk-svcacct-";
const MIN_TOKEN_LENGTH: usize = 20;
const MAX_NAME_LENGTH: usize = 64;

pub(super) fn has_credential(text: &str) -> bool {
    let is_token = |word: &str| {
        let is_jwt = word.starts_with("eyJ") && word.contains(".eyJ");
        let starts = |prefixes: &str| prefixes.split(' ').any(|prefix| word.starts_with(prefix));
        let has_capital = || word.contains(|it: char| it.is_ascii_uppercase());
        word.len() >= MIN_TOKEN_LENGTH && (is_jwt || starts(PREFIXES) || (has_capital() && starts(AMBIGUOUS_PREFIXES)))
    };
    MARKERS.iter().any(|marker| text.contains(marker))
        || url_passwords(text).next().is_some()
        || text.split(|it| !is_word(it) && it != '.').any(is_token)
        || assigned(text).next().is_some()
}

fn is_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '_' | '-')
}

/// The passwords of URLs, and the first word of each value that is assigned to a credential's name.
pub(super) fn passwords(text: &str) -> impl Iterator<Item = &str> {
    let is_end = |it: char| it.is_whitespace() || "\"'\\;&,=".contains(it);
    let values = assigned(text).filter_map(move |rest| rest.split(is_end).find(|word| !word.is_empty()));
    values.chain(url_passwords(text))
}

/// The text after each sign that assigns to a credential's name.
fn assigned(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.match_indices(['=', ':']).map(|(at, sign)| (&text[..at], sign, &text[at + 1..]));
    parts.filter(|(before, sign, after)| assigns_credential(before, sign, after)).map(|(.., after)| after)
}

fn url_passwords(text: &str) -> impl Iterator<Item = &str> {
    let authorities = text.split("://").skip(1).filter_map(|rest| rest.split(['/', ' ', '\n', '"']).next());
    authorities.filter_map(|it| Some(it.split_once('@')?.0.split_once(':')?.1))
}

/// Recognizes `Password=x`, `password = "x"` and `"password": "x"`, but neither prose, code nor a placeholder.
fn assigns_credential(before: &str, sign: &str, after: &str) -> bool {
    let padding = [' ', '"', '\'', '\\'];
    let is_quoted = after.trim_start_matches([' ', '\\']).starts_with(['"', '\'']);
    if !is_quoted && (sign == ":" || after.starts_with(' ')) {
        return false;
    }
    let before = before.trim_end_matches(padding);
    let length = before.chars().rev().take(MAX_NAME_LENGTH).take_while(|it| is_word(*it)).count();
    let name = &before[before.len() - length..];
    let value = after.trim_start_matches(padding);
    let is_literal = value.starts_with(|it: char| !"$<{[%#,;&=}\n".contains(it)) && !value.starts_with("arn:");
    let is_short_name = ["authorization", "sig"].iter().any(|it| name.eq_ignore_ascii_case(it));
    is_literal && (is_short_name || names::is_password(name) || names::is_credential(name))
}
