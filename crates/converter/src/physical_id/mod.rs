//! The relation between a resource's physical id, which `Ref` returns, and its Cloud Control identifier.
//!
//! The two are equal unless `data/physical-ids.tsv` has a row for the type.

mod event_rule;
mod pattern;
mod table;
#[cfg(test)]
mod tests;

use metadata::view::{Properties, Resource, Type};
use serde_json::Value as Json;

use self::pattern::Values;

/// A piece of a physical id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    Text(&'static str),
    /// The whole identifier, which is Pulumi's `id`.
    Identifier,
    /// A property by its CloudFormation name, with dots for a nested one.
    Property(&'static str),
}

/// The account and region of a stack.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Account {
    pub(crate) partition: String,
    pub(crate) region: String,
    pub(crate) id: String,
}

/// Returns the pieces of the physical id, or `None` if it is not known.
///
/// `is_set` reports whether the template sets a top-level property.
pub(crate) fn parts(resource: Resource, is_set: &dyn Fn(&str) -> bool) -> Option<Vec<Part>> {
    match table::row(resource.cfn_type()) {
        Some(row) => row.physical_ids.iter().find(|pattern| pattern.applies(is_set)).map(pattern::Pattern::parts),
        None => Some(vec![Part::Identifier]),
    }
}

/// Returns candidate Cloud Control identifiers, best first. The caller confirms each with `GetResource`.
///
/// `property` returns the evaluated value of a template property, by its CloudFormation name.
/// `None` means that the template omits the property, so a default such as the default event bus may apply.
pub(crate) fn identifiers(
    resource: Resource,
    physical_id: &str,
    property: &dyn Fn(&str) -> Option<String>,
    account: &Account,
) -> Vec<String> {
    if resource.cfn_type() == event_rule::TYPE {
        return vec![event_rule::arn(physical_id, property("EventBusName").as_deref(), account)];
    }

    let is_complete = physical_id.split('|').count() >= resource.primary_identifier().len();
    let values = Values { physical_id, is_complete, property, account };
    let candidates = match table::row(resource.cfn_type()) {
        Some(row) if !row.identifiers.is_empty() => {
            row.identifiers.iter().map(|pattern| pattern.expand(&values)).collect()
        }
        row => default_candidates(resource, row.and_then(table::Row::sole_property), &values),
    };

    let mut distinct = Vec::new();
    for candidate in candidates.into_iter().flatten() {
        if !candidate.is_empty() && !distinct.contains(&candidate) {
            distinct.push(candidate);
        }
    }
    distinct
}

/// Returns the value that a program computes for `Ref` of an existing resource, or `None` if a piece is missing.
pub(crate) fn computed(
    resource: Resource,
    is_set: &dyn Fn(&str) -> bool,
    identifier: &str,
    model: &Json,
) -> Option<String> {
    evaluate(resource, &parts(resource, is_set).unwrap_or_else(|| vec![Part::Identifier]), identifier, model)
}

/// Returns the name of the part of the identifier that equals the physical id.
pub(crate) fn equal_part(resource: Resource, physical_id: &str, model: &Json) -> Option<String> {
    identifier_properties(resource).into_iter().find(|name| scalar(model, name).is_some_and(|it| it == physical_id))
}

/// Whether a listed resource is the one with this physical id.
///
/// A physical id that differs from `identifier` never matches if resources under different parents can share it, as the
/// stages `prod` of two APIs do. The name of a security group is the exception, since there is no other way to find
/// one. It is unique only in its VPC, so the caller must reject more than one match.
pub(crate) fn matches(resource: Resource, physical_id: &str, identifier: &str, model: &Json) -> bool {
    if physical_id == identifier {
        return true;
    }
    if resource.cfn_type() == event_rule::TYPE {
        return event_rule::physical_id(identifier).is_some_and(|listed| listed == physical_id);
    }
    let Some(row) = table::row(resource.cfn_type()).filter(|row| row.is_unique) else { return false };
    row.physical_ids
        .iter()
        .filter_map(|pattern| evaluate(resource, &pattern.parts(), identifier, model))
        .any(|listed| listed == physical_id)
}

/// Returns the candidates for a type without identifier patterns. `named` is the property that `Ref` returns.
fn default_candidates(resource: Resource, named: Option<&str>, values: &Values<'_>) -> Vec<Option<String>> {
    let whole = values.is_complete.then(|| values.physical_id.to_owned());
    let names = identifier_properties(resource);
    if names.len() < 2 {
        return vec![whole];
    }
    let mut parts = Vec::new();
    for name in &names {
        parts.push(if named == Some(name) { Some(values.physical_id.to_owned()) } else { (values.property)(name) });
    }
    // Without a row, the physical id may also be the one part that the template does not set.
    let mut unset = parts.iter_mut().filter(|part| part.is_none());
    if let (Some(part), None, false) = (unset.next(), unset.next(), values.is_complete || named.is_some()) {
        *part = Some(values.physical_id.to_owned());
    }
    let joined = parts.into_iter().collect::<Option<Vec<_>>>().map(|parts| parts.join("|"));
    // Properties also identify a native equivalent, and a resource whose physical id predates its type's handlers.
    if named.is_some() { vec![joined, whole] } else { vec![whole, joined] }
}

/// Returns the physical id of an existing resource, or `None` if a piece is missing.
fn evaluate(resource: Resource, parts: &[Part], identifier: &str, model: &Json) -> Option<String> {
    let mut physical_id = String::new();
    for part in parts {
        match *part {
            Part::Text(text) => physical_id.push_str(text),
            Part::Identifier => physical_id.push_str(identifier),
            // The models of a list are often partial.
            Part::Property(name) => {
                physical_id.push_str(&scalar(model, name).or_else(|| identifier_part(resource, identifier, name))?);
            }
        }
    }
    Some(physical_id)
}

/// Returns the non-empty string or the number at a dotted path.
fn scalar(model: &Json, path: &str) -> Option<String> {
    match path.split('.').try_fold(model, |value, name| value.get(name))? {
        Json::String(text) if !text.is_empty() => Some(text.clone()),
        Json::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Returns the part of an identifier that is the property `name`, unless a `|` in a value makes that ambiguous.
fn identifier_part(resource: Resource, identifier: &str, name: &str) -> Option<String> {
    let names = identifier_properties(resource);
    if identifier.split('|').count() != names.len() {
        return None;
    }
    identifier.split('|').zip(names).find(|(_, candidate)| candidate == name).map(|(part, _)| part.to_owned())
}

/// Returns the CloudFormation names of the parts of the primary identifier.
fn identifier_properties(resource: Resource) -> Vec<String> {
    let names = resource.primary_identifier().iter().map(|path| cfn_path(resource.properties(), path));
    names.collect::<Option<_>>().unwrap_or_default()
}

/// Converts an SDK path such as `schedule/scheduleId` to `Schedule.ScheduleId`.
fn cfn_path(properties: Properties, path: &str) -> Option<String> {
    let Some((name, rest)) = path.split_once('/') else { return Some(properties.get(path)?.cfn_name().to_owned()) };
    let property = properties.get(name)?;
    let Type::Object(object) = property.ty() else { return None };
    Some(format!("{}.{}", property.cfn_name(), cfn_path(object.properties(), rest)?))
}
