//! Compares IAM policy documents by normalizing them.
//!
//! In the [policy grammar](https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_grammar.html),
//! statements, actions, resources, principals and condition values are unordered, and a single value equals a
//! one-element list. Effects, actions, condition operators and condition keys ignore case, condition values compare as
//! strings, a root ARN equals its account ID, and null equals absent.

use std::collections::BTreeSet;

use serde_json::{Map as JsonMap, Value as Json};
use value::Value;

use super::document;

/// Whether two policies, each a JSON string or an object, are equivalent, ignoring secretness. Returns `None` if either
/// is unknown or not a policy.
pub(crate) fn equivalent(one: &Value, other: &Value) -> Option<bool> {
    let (one, other) = (Policy::of(one)?, Policy::of(other)?);
    // A bare account ID matches any partition.
    let partitions_match =
        one.partitions.is_empty() || other.partitions.is_empty() || one.partitions == other.partitions;
    Some(partitions_match && one.canonical == other.canonical)
}

/// A string that is equal only for statements with the same meaning; `None` for anything but a known object.
pub(crate) fn statement_key(value: &Value) -> Option<String> {
    canonical_statement(value).map(|(canonical, partitions)| format!("{canonical}{partitions:?}"))
}

/// The normalized statement, in which a root ARN is its account ID, and the partitions of such ARNs.
pub(crate) fn canonical_statement(value: &Value) -> Option<(Json, BTreeSet<String>)> {
    let Json::Object(members) = json(value).filter(|_| !value.contains_unknown())? else { return None };
    let mut partitions = BTreeSet::new();
    let mut canonical = statement(members, &mut partitions);
    canonical.sort_all_objects();
    Some((canonical, partitions))
}

/// A normalized policy.
struct Policy {
    canonical: Json,
    /// The partitions of root ARNs, which normalization reduces to account IDs.
    partitions: BTreeSet<String>,
}

impl Policy {
    fn of(value: &Value) -> Option<Self> {
        let document = document::parsed(value)?;
        let Json::Object(mut members) = json(&document)? else { return None };
        let statements = match members.remove("Statement")? {
            Json::Array(statements) => statements,
            Json::Object(statement) => vec![Json::Object(statement)],
            _ => return None,
        };
        let mut partitions = BTreeSet::new();
        let mut normalized = Vec::with_capacity(statements.len());
        for statement in statements {
            let Json::Object(statement) = statement else { return None };
            normalized.push(self::statement(statement, &mut partitions));
        }
        normalized.sort_by_cached_key(Json::to_string);
        members.insert("Statement".to_owned(), Json::Array(normalized));
        Some(Self { canonical: Json::Object(members), partitions })
    }
}

/// Converts a document to JSON without null properties.
fn json(document: &Value) -> Option<Json> {
    let mut json = value::json::to_json(document).ok()?;
    drop_nulls(&mut json);
    Some(json)
}

fn drop_nulls(json: &mut Json) {
    match json {
        Json::Object(members) => {
            members.retain(|_, member| !member.is_null());
            members.values_mut().for_each(drop_nulls);
        }
        Json::Array(items) => items.iter_mut().for_each(drop_nulls),
        _ => {}
    }
}

fn statement(members: JsonMap<String, Json>, partitions: &mut BTreeSet<String>) -> Json {
    let canonical = members.into_iter().map(|(name, member)| {
        let canonical = match name.as_str() {
            "Effect" => lowercase(member),
            "Action" | "NotAction" => set(member, lowercase),
            "Resource" | "NotResource" => set(member, |item| item),
            "Principal" | "NotPrincipal" => principal(member, partitions),
            "Condition" => conditions(member),
            _ => member,
        };
        (name, canonical)
    });
    Json::Object(canonical.collect())
}

fn lowercase(json: Json) -> Json {
    match json {
        Json::String(text) => Json::String(text.to_lowercase()),
        other => other,
    }
}

/// Normalizes a string or list of strings to a sorted list without duplicates.
fn set(json: Json, canonical: impl Fn(Json) -> Json) -> Json {
    let items = match json {
        Json::Array(items) => items,
        text @ Json::String(_) => vec![text],
        other => return other,
    };
    if !items.iter().all(Json::is_string) {
        return Json::Array(items);
    }
    let mut items: Vec<Json> = items.into_iter().map(canonical).collect();
    items.sort_by(|one, other| one.as_str().cmp(&other.as_str()));
    items.dedup();
    Json::Array(items)
}

fn principal(json: Json, partitions: &mut BTreeSet<String>) -> Json {
    let members = match json {
        Json::Object(members) => members,
        // `"*"` is short for `{"AWS": "*"}`.
        wildcard if wildcard == "*" => JsonMap::from_iter([("AWS".to_owned(), wildcard)]),
        other => return other,
    };
    let mut canonical = JsonMap::new();
    for (kind, principals) in members {
        let principals = match kind.as_str() {
            "AWS" => account_numbers(principals, partitions),
            _ => principals,
        };
        let principals = set(principals, |item| item);
        // An empty list equals an absent one.
        if principals.as_array().is_none_or(|principals| !principals.is_empty()) {
            canonical.insert(kind, principals);
        }
    }
    Json::Object(canonical)
}

/// Replaces root user ARNs with their account IDs.
fn account_numbers(json: Json, partitions: &mut BTreeSet<String>) -> Json {
    match json {
        Json::Array(items) => items.into_iter().map(|item| account_numbers(item, partitions)).collect(),
        Json::String(text) => match root_account(&text) {
            Some((partition, account)) => {
                partitions.insert(partition.to_owned());
                Json::String(account.to_owned())
            }
            None => Json::String(text),
        },
        other => other,
    }
}

/// Partition and account of `arn:{partition}:iam::{account}:root`.
fn root_account(arn: &str) -> Option<(&str, &str)> {
    let (partition, rest) = arn.strip_prefix("arn:")?.split_once(':')?;
    let account = rest.strip_prefix("iam::")?.strip_suffix(":root")?;
    (account.len() == 12 && account.bytes().all(|byte| byte.is_ascii_digit())).then_some((partition, account))
}

/// Lowercases operators and keys, and converts values to strings, as IAM compares them.
fn conditions(json: Json) -> Json {
    lowercase_keys(json, |operator| lowercase_keys(operator, |values| set(stringify(values), |item| item)))
}

/// Lowercases an object's keys unless two would collide.
fn lowercase_keys(json: Json, canonical: impl Fn(Json) -> Json) -> Json {
    let Json::Object(members) = json else { return json };
    let distinct: BTreeSet<String> = members.keys().map(|key| key.to_lowercase()).collect();
    let can_lowercase = distinct.len() == members.len();
    let canonical = members
        .into_iter()
        .map(|(key, member)| (if can_lowercase { key.to_lowercase() } else { key }, canonical(member)));
    Json::Object(canonical.collect())
}

fn stringify(json: Json) -> Json {
    match json {
        Json::Array(items) => items.into_iter().map(stringify).collect(),
        Json::Bool(boolean) => Json::String(boolean.to_string()),
        Json::Number(number) => Json::String(number.to_string()),
        other => other,
    }
}

#[cfg(test)]
mod tests;
