//! Interprets the names of properties, variables and headers.

use heck::ToSnakeCase;

/// The endings of the names of credentials. They include the credentials that AWS's API models mark as `sensitive`.
const CREDENTIALS: &[&str] = &[
    "accesskey",
    "activationcode",
    "activationkey",
    "apikey",
    "apikeyvalue",
    "appkey",
    "applicationkey",
    "appskey",
    "authcode",
    "authenticationmaterial",
    "authkey",
    "authorizationcode",
    "connectionstring",
    "credential",
    "credentials",
    "devicespecifickey",
    "licensekey",
    "nwkkey",
    "nwksenckey",
    "nwksintkey",
    "nwkskey",
    "passphrase",
    "passwd",
    "password",
    "passwords",
    "privatekey",
    "restrictedkey",
    "secret",
    "secretkey",
    "secretstring",
    "secretvalue",
    "sharedkey",
    "signingkey",
    "solutionkey",
    "statickeyvalue",
    "streamkey",
    "token",
    "tokenvalue",
    "vsankey",
];
/// These make a request idempotent, or name a function.
const PUBLIC_TOKENS: &[&str] = &["clienttoken", "creationtoken", "idempotencytoken", "requesttoken", "servicetoken"];
/// The words that keep a value out of a message, anywhere in its name.
const MENTIONS: &str =
    "accesskey apikey authorization credential headervalue password privatekey secret sharedkey token";
/// The words that suggest a credential anywhere in the name of a free value.
const HINTS: &str = "auth authorization cookie cred creds dsn hmac key keys license otp pass pepper pin private psk pw pwd \
    salt seed signature";
/// The same, also inside a word, as in `PGPASSWORD`.
const INNER_HINTS: &str = "apikey credential passcode passphrase passw secret token";
/// The same, at the end of a word, as in `DBPW`.
const FINAL_HINTS: &str = "auth cred creds key keys pass psk pswd psw pw pwd salt";
/// The last words of names that only describe a credential, as in `TOKEN_TTL`.
const QUALIFIERS: &str = "arn days enabled endpoint file header id length minutes mode name path prefix region seconds size \
    timeout ttl type url version";
/// The words that make `token` a unit, as in `TOKEN_LIMIT`.
const AMOUNTS: &str = "budget count limit";
/// The hints that also name a folder of ordinary parameters, as in `/auth/user-pool` or `/vpc/private-subnets`.
const AREAS: &str = "auth private";
const DESCRIPTIVE: &str = "attributes dimension dimensions filter filters models selector selectors tag tags templates";
/// The typed strings, and lists of them, that hold free values.
const FREE_PROPERTIES: &str = "args arguments command commands configurationValues entryPoint input inputTemplate payload \
    searchString userData";
/// The words that name a collection of free values, inside a document or as a property.
const FREE_ENTRIES: &str = "arguments env environment headers labels parameters variables";
/// The words that do so only as a property.
const FREE_DOCUMENTS: &str =
    "args config configuration configurations input options overrides params properties settings";
/// The last words of the names of prose.
const PROSE: &str = "comment condition description notes";
/// The condition keys of a policy whose value the caller chooses, so that it serves as a shared secret.
const CHOSEN_CONDITIONS: &str = "aws:referer aws:useragent sts:externalid";
/// The last words of the names of addresses.
const ADDRESSES: &str = "address endpoint uri url";
/// The words before those, if AWS sends requests to the address. Others, such as `issuer` or `logo`, name public ones.
const DELIVERIES: &str = "channel confirmation contact destination hec integration invocation notification report reporting target webhook write";

fn has(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

fn has_word(list: &str, name: &str) -> bool {
    name.to_snake_case().split('_').any(|word| has(list, word))
}

/// Check applies this to every key, so it does not allocate.
fn has_ending(endings: &[&str], name: &str) -> bool {
    let letters = name.bytes().rev().filter(|it| !matches!(it, b'_' | b'-')).map(|it| it.to_ascii_lowercase());
    let last = letters.clone().next();
    let mut candidates = endings.iter().filter(|ending| ending.bytes().next_back() == last);
    candidates.any(|ending| letters.clone().take(ending.len()).eq(ending.bytes().rev()))
}

/// Whether any part of a name suggests a credential. Hiding too much costs a message little.
pub(crate) fn mentions_credential(name: &str) -> bool {
    let name = name.to_ascii_lowercase().replace(['_', '-'], "");
    MENTIONS.split(' ').any(|word| name.contains(word))
}

/// Whether a name ends like that of a credential.
pub fn is_credential(name: &str) -> bool {
    has_ending(CREDENTIALS, name) && !is_public_token(name)
}

pub(super) fn is_public_token(name: &str) -> bool {
    has_ending(PUBLIC_TOKENS, name)
}

/// Whether a property is an address to which AWS delivers, such as `endpoint` or `invocationEndpoint`.
pub(super) fn is_destination(key: &str) -> bool {
    let words = key.to_snake_case();
    let mut words = words.rsplit('_');
    words.next().is_some_and(|last| has(ADDRESSES, last)) && words.next().is_none_or(|word| has(DELIVERIES, word))
}

/// Whether the `url` of a type is that of an identity provider, which is public.
pub(super) fn is_issuer(type_name: &str) -> bool {
    type_name.ends_with("OIDCProvider")
}

/// Whether the name of a free value suggests a credential.
pub(super) fn is_suspicious(name: &str) -> bool {
    let words = name.to_snake_case();
    let is_qualified = words.rsplit('_').next().is_some_and(|last| has(QUALIFIERS, last));
    !is_qualified && (has_word(HINTS, name) || has_inner_hint(&words) || words.split('_').any(has_final_hint))
}

/// Whether the only hint in a name is at a model's tokens, as in `MAX_TOKENS`.
pub(super) fn counts_tokens(name: &str) -> bool {
    let words = name.to_snake_case();
    let has_amount = has_word(AMOUNTS, name);
    let is_unit = |word: &&str| ["tokens", "maxtokens"].contains(word) || (*word == "token" && has_amount);
    let (units, others): (Vec<_>, Vec<_>) = words.split('_').partition(is_unit);
    !units.is_empty() && !others.into_iter().any(is_suspicious)
}

/// The name of a parameter, without the words that say little unless they end it.
pub(super) fn without_areas(name: &str) -> String {
    let words = name.to_snake_case();
    let (folders, last) = words.rsplit_once('_').unwrap_or(("", &words));
    Vec::from_iter(folders.split('_').filter(|word| !has(AREAS, word)).chain([last])).join("_")
}

fn has_final_hint(word: &str) -> bool {
    let word = word.trim_end_matches(|it: char| it.is_ascii_digit());
    FINAL_HINTS.split(' ').any(|hint| word.ends_with(hint))
}

/// Whether a name in any text, such as `DBPW`, stands for a password.
pub(super) fn is_password(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    ["pass", "pw", "pwd"].iter().any(|end| name.ends_with(end)) && !name.ends_with("bypass")
}

pub(super) fn is_prose(key: &str) -> bool {
    key.to_snake_case().rsplit('_').next().is_some_and(|last| has(PROSE, last))
}

pub(super) fn is_chosen_condition(key: &str) -> bool {
    has(CHOSEN_CONDITIONS, &key.to_ascii_lowercase())
}

pub(super) fn has_inner_hint(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    INNER_HINTS.split(' ').any(|hint| text.contains(hint))
}

/// Whether a member is the second half of a pair such as `{headerName, headerValue}`.
pub fn is_value(key: &str) -> bool {
    ["value", "values"].contains(&key) || key.ends_with("Value") || key.ends_with("Values")
}

/// Whether a member is the first half of such a pair.
pub fn is_label(key: &str) -> bool {
    ["name", "key"].contains(&key) || key.ends_with("Name") || key.ends_with("Key")
}

pub(super) fn is_descriptive(key: &str) -> bool {
    has_word(DESCRIPTIVE, key)
}

pub(super) fn is_free_property(key: &str) -> bool {
    has(FREE_PROPERTIES, key)
}

pub(super) fn holds_free_entries(key: &str) -> bool {
    has_word(FREE_ENTRIES, key)
}

pub(super) fn is_free_document(key: &str) -> bool {
    holds_free_entries(key) || has_word(FREE_DOCUMENTS, key)
}
