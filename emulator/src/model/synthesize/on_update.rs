//! Refreshes modification times, versions, counts and derived values after an update.

use serde_json::Value;

use super::counts::count;
use super::generate::Generator;
use super::placeholders::is_fixed;
use super::rules::{RuleResult, by_rule};
use crate::entropy::digest_hex;
use crate::schema::InstancePath;

/// Names of revision counters. Engine and runtime versions are deliberately excluded.
const VERSIONS: [&str; 10] = [
    "version",
    "versionnumber",
    "latestversion",
    "latestversionnumber",
    "currentversion",
    "currentversionnumber",
    "revision",
    "latestrevision",
    "configurationrevision",
    "lockversion",
];
/// Names of opaque tokens that change with every update.
const CHANGE_TOKENS: [&str; 6] =
    ["revisionid", "statemachinerevisionid", "etag", "locktoken", "versiontoken", "updatetoken"];

/// Refreshes existing read-only strings and numbers, except identifiers and those inside lists.
pub(super) fn refresh(generator: &Generator<'_>, model: &mut Value) {
    let resource = generator.resource;
    let is_part = |path: &InstancePath| resource.identifier_paths().any(|part| part.segments() == path.segments());
    let digest = digest_hex(&[&model.to_string()]);
    for path in resource.read_only.iter().filter(|path| !path.has_wildcard() && !is_part(path)) {
        let Some(before) = path.get(model).filter(|value| value.is_string() || value.is_number()) else { continue };
        let Some(after) = refreshed(generator, path, before, model, &digest) else { continue };
        if resource.node(path).is_none_or(|node| generator.validator.accepts(node, &after)) {
            path.set(model, after);
        }
    }
}

/// Returns the new value, or `None` to keep the old one.
fn refreshed(
    generator: &Generator<'_>,
    path: &InstancePath,
    before: &Value,
    model: &Value,
    digest: &str,
) -> Option<Value> {
    let name = path.short_name().to_ascii_lowercase();
    let context = generator.context;
    if let Some(counted) = count(path.short_name(), model) {
        return Some(with_type_of(before, counted));
    }

    if name.contains("updat") || name.contains("modif") || name.contains("lastchange") {
        let is_date_time = |text: &str| text.contains('T') && text.ends_with('Z');
        let is_epoch = ["time", "date", "at", "timestamp", "on"].iter().any(|ending| name.ends_with(ending));
        return match before {
            Value::String(text) if is_date_time(text) => Some(Value::String(context.iso_time())),
            Value::Number(_) if is_epoch => Some(Value::from(context.epoch())),
            _ => None,
        };
    }

    let own_version = format!("{}version", context.kind.to_ascii_lowercase());
    if VERSIONS.contains(&name.as_str()) || name == own_version {
        let number = before.as_u64().or_else(|| before.as_str()?.parse().ok())?;
        return Some(with_type_of(before, number + 1));
    }

    if CHANGE_TOKENS.contains(&name.as_str()) {
        let entropy = context.entropy.within(path.pointer()).within(digest);
        return generator.value(generator.resource.node(path)?, path.short_name(), &entropy);
    }

    match by_rule(generator, path, model, is_fixed) {
        RuleResult::Value(value) => Some(value),
        RuleResult::NoRule | RuleResult::Absent | RuleResult::Invalid => None,
    }
}

/// Converts a number to the JSON type of the value that it replaces.
fn with_type_of(before: &Value, number: u64) -> Value {
    if before.is_string() { Value::String(number.to_string()) } else { Value::from(number) }
}
