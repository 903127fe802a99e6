//! Keeps the secrets in the provider's settings out of messages, in every spelling in which one can repeat them.

use lifecycle::CheckFailure;
use lifecycle::diagnostics::{Secrets, json_document};
use value::{Map, Value};

use super::{check, keys, protection, region};

/// The settings that the error of a later call can quote, because credentials and endpoints are used lazily.
const CONNECTION: [&str; 8] = [
    "assumeRole",
    "assumeRoleWithWebIdentity",
    "assumeRoles",
    "endpoints",
    "profile",
    "region",
    "roleArn",
    "sharedCredentialsFile",
];
/// A shorter value, such as the session name `pulumi`, is also a word of unrelated messages.
const MIN_LATER_LENGTH: usize = 8;

/// The settings that have a credential, as secrets. The default provider gets them as the stack's configuration has them.
pub fn credentials(settings: &Map) -> Map {
    let has_field = |value: &Value| {
        let is_credential =
            |name: &String| ["externalId", "webIdentityToken"].iter().any(|it| keys::is_spelling(name, it));
        value.any(&|part| part.as_object().is_some_and(|fields| fields.keys().any(is_credential)))
    };
    let is_credential = |(key, value): &(&String, &Value)| match (key.as_str(), value.as_str()) {
        ("secretKey" | "token", text) => text.is_some_and(|text| !text.is_empty()),
        _ if !key.starts_with("assumeRole") => false,
        (_, Some(text)) => json_document(text).is_some_and(|it| has_field(&value::json::from_json(&it))),
        (_, None) => has_field(value),
    };
    settings.iter().filter(is_credential).map(|(key, value)| (key.clone(), Value::secret(value.clone()))).collect()
}

/// The secrets to redact from the messages of Configure and `doctor`.
pub fn secrets(settings: &Map) -> Secrets {
    // CheckConfig does not receive that key, and must divide the warnings as Configure does.
    collect(settings.iter().filter(|(key, _)| *key != protection::KEY), 0)
}

/// The failures of CheckConfig, which quote no value. The engine unwraps every secret for that call, and prints the
/// setting beside its failure, as `[secret]` if it is one.
pub fn failures(settings: &Map) -> Vec<CheckFailure> {
    let marked = all_secret(settings);
    let without_values = |CheckFailure { property, reason, kind }| {
        let own = collect(marked.iter().filter(|(key, _)| **key == property), 0);
        let reason = own.hide(reason).replace("the secret value", "the value");
        CheckFailure { property, kind, reason: reason.replace("\"[secret]\"", "the value").replace("[secret]", "*") }
    };
    check::failures(&marked).into_iter().map(without_values).collect()
}

/// The warnings that quote a value and so wait for Configure, which knows the secrets, and then the others.
pub fn warnings(settings: &Map) -> (Vec<String>, Vec<String>) {
    let warnings = super::warnings(settings);
    let values = if warnings.is_empty() { Secrets::NONE } else { secrets(&all_secret(settings)) };
    warnings.into_iter().partition(|warning| values.hide(warning.clone()) != *warning)
}

fn all_secret(settings: &Map) -> Map {
    settings.iter().map(|(key, value)| (key.clone(), Value::secret(value.unsecret().clone()))).collect()
}

/// The secrets to redact from the messages of all later calls.
pub fn connection_secrets(settings: &Map) -> Secrets {
    collect(settings.iter().filter(|(key, _)| CONNECTION.contains(&key.as_str())), MIN_LATER_LENGTH)
}

fn collect<'a>(settings: impl Iterator<Item = (&'a String, &'a Value)>, min_length: usize) -> Secrets {
    let mut found = Vec::new();
    settings.for_each(|(key, value)| visit(key, value, false, &mut found));
    let found = found.into_iter().filter(|secret| secret.len() >= min_length).map(Value::secret);
    Secrets::of([&Map::from([(String::new(), found.collect())])])
}

fn visit(key: &str, value: &Value, is_secret: bool, found: &mut Vec<String>) {
    match value {
        Value::Secret(inner) => visit(key, inner, true, found),
        Value::Array(items) => items.iter().for_each(|item| visit(key, item, is_secret, found)),
        Value::Object(fields) => {
            // The keys of other objects are the names of settings.
            let has_own_keys = is_secret && matches!(key, "defaultTags" | "tags");
            found.extend(fields.keys().filter(|name| has_own_keys && *name != "tags").cloned());
            fields.iter().for_each(|(name, field)| visit(name, field, is_secret, found));
        }
        Value::Number(number) if is_secret => found.push(number.to_string()),
        Value::String(string) if is_secret => {
            // SDKs and the stack's configuration send a compound setting as JSON.
            if let Some(document) = json_document(string) {
                visit(key, &value::json::from_json(&document), true, found);
            }
            found.extend([string.clone(), string.trim().to_owned()]);
            found.extend(region::normalize(string).filter(|_| key == "region"));
            found.extend(url_parts(string).map(str::to_owned));
        }
        _ => {}
    }
}

/// A message shows a URL without its password or its path, or only the address.
fn url_parts(url: &str) -> impl Iterator<Item = &str> {
    let located = url.rsplit_once('@').or_else(|| url.split_once("://")).filter(|_| url.contains("://"));
    let rest = located.map(|(_, rest)| rest);
    let address = rest.and_then(|rest| rest.split(['/', '?', '#']).next());
    [rest, address].into_iter().flatten()
}
