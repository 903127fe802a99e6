//! Marks the credentials that a type is known to have: those that AWS generates, and those that a program has left plain.
//!
//! Names match regardless of case, so the paths apply to SDK values, to an `ExtensionResource` and to logged models.

use std::sync::LazyLock;

use metadata::view::{Resource, Type};
use value::{Map, Value};

use super::secrets::wrap;
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::is_extension;
use crate::model::{coverage, detector};

const TABLE: &str = include_str!("../../../../cf-schemas/semantics/credentials.tsv");

/// The paths of the credentials in a type, given by its CloudFormation name or its token.
pub fn paths(type_name: &str) -> impl Iterator<Item = &'static str> {
    let wanted = service_and_resource(type_name);
    let is_same = |one: [&str; 2], other: [&str; 2]| (0..2).all(|part| one[part].eq_ignore_ascii_case(other[part]));
    rows().filter(move |row| wanted.is_some_and(|wanted| is_same(row.names, wanted))).map(|row| row.path)
}

/// Marks the credentials among the properties of a resource. Unknown and empty values stay as they are.
pub fn mark(type_name: &str, properties: &mut Map) {
    paths(type_name).for_each(|path| mark_member(properties, path));
}

/// Marks a program's credentials: those of the table, and the other declared strings that are named like one.
pub(crate) fn mark_inputs(resource: Resource, inputs: &mut Map) {
    mark(resource.cfn_type(), inputs);
    let has_name = |members: &Map| members.keys().any(|name| detector::is_credential_name(name));
    if has_name(inputs) || inputs.values().any(|input| input.any(&|part| part.as_object().is_some_and(has_name))) {
        mark_declared(inputs, Object::of(resource), resource);
    }
}

/// Marks the credentials in the result of a lookup.
pub fn mark_result(resource: Resource, outputs: &mut Map) {
    mark(resource.cfn_type(), outputs);
    if coverage::is_partial(resource) {
        mark_declared(outputs, Object::of(resource), resource);
    }
}

fn mark_declared(members: &mut Map, object: Object, resource: Resource) {
    for (name, value) in members {
        if let (Some(_), place) = object.member(name) {
            mark_named(name, value, place, resource);
        }
    }
}

/// `name` is that of the property, also for an element of its list.
fn mark_named(name: &str, value: &mut Value, place: Place, resource: Resource) {
    match (place.shape(value), &mut *value) {
        (Shape::Declared(object), Value::Object(members)) => mark_declared(members, object, resource),
        (Shape::Items(element), Value::Array(items)) => {
            items.iter_mut().for_each(|item| mark_named(name, item, element, resource));
        }
        // An `ExtensionResource` declares no nested properties, so their spelling has to tell them from data.
        (Shape::Entries(entries), Value::Object(members)) if is_extension(resource.token()) && place.tags.is_none() => {
            for (key, member) in members.iter_mut().filter(|(key, _)| is_pascal_case(key)) {
                mark_named(key, member, entries.entry(key), resource);
            }
        }
        // The table has every readable credential of a built-in type, and lacks the harmless inputs with such a name.
        (_, Value::String(text))
            if !matches!(place.ty, Type::Enum(_))
                && detector::is_named_credential(name, text)
                && (place.is_write_only() || !coverage::covers(resource, name)) =>
        {
            wrap(value);
        }
        _ => {}
    }
}

fn is_pascal_case(key: &str) -> bool {
    key.starts_with(|it: char| it.is_ascii_uppercase())
        && key.contains(|it: char| it.is_ascii_lowercase())
        && key.chars().all(|it| it.is_ascii_alphanumeric())
}

/// Removes what AWS may have generated from an import's inputs. Pulumi prints those, and no program needs such a value.
pub(super) fn omit_generated(cfn_type: &str, inputs: &mut Map) {
    fn remove(members: &mut Map, path: &str) {
        let Some((name, rest)) = path.split_once('/') else {
            return members.retain(|key, _| !key.eq_ignore_ascii_case(path));
        };
        for (_, value) in members.iter_mut().filter(|(key, _)| key.eq_ignore_ascii_case(name)) {
            match (value, rest.strip_prefix("*/")) {
                (Value::Array(items), Some(rest)) => {
                    items.iter_mut().filter_map(Value::as_object_mut).for_each(|item| remove(item, rest));
                }
                (Value::Object(members), None) => remove(members, rest),
                _ => {}
            }
        }
    }
    rows().filter(|row| row.is_generated && row.cfn_type == cfn_type).for_each(|row| remove(inputs, row.path));
}

struct Row {
    cfn_type: &'static str,
    /// Its service and resource, which every RPC compares with those of its type.
    names: [&'static str; 2],
    /// CloudFormation names, and `*` for the elements of a list.
    path: &'static str,
    is_generated: bool,
}

fn rows() -> impl Iterator<Item = &'static Row> {
    static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| {
        let row = |line: &'static str| {
            let mut cells = line.split('\t');
            let (cfn_type, path) = (cells.next()?, cells.next()?);
            Some(Row { cfn_type, names: service_and_resource(cfn_type)?, path, is_generated: cells.next()? != "input" })
        };
        TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(row).collect()
    });
    ROWS.iter()
}

/// The parts that `AWS::IVS::StreamKey` and `aws-native:ivs:StreamKey` share, apart from their case.
fn service_and_resource(type_name: &str) -> Option<[&str; 2]> {
    let mut parts = type_name.rsplit(':').filter(|part| !part.is_empty());
    let resource = parts.next()?;
    Some([parts.next()?, resource])
}

fn mark_member(members: &mut Map, path: &str) {
    let (name, rest) = path.split_once('/').unwrap_or((path, ""));
    let found = members.iter_mut().filter(|(key, _)| key.eq_ignore_ascii_case(name));
    found.for_each(|(_, member)| mark_value(member, rest));
}

fn mark_value(value: &mut Value, path: &str) {
    match value {
        Value::Null | Value::Unknown(_) | Value::Secret(_) => {}
        Value::String(text) if text.is_empty() => {}
        _ if path.is_empty() => wrap(value),
        Value::Object(members) => mark_member(members, path),
        Value::Array(items) => {
            let rest = path.strip_prefix('*').map_or(path, |rest| rest.trim_start_matches('/'));
            items.iter_mut().for_each(|item| mark_value(item, rest));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::updates::resolve;

    /// Matching by case alone is right only if no SDK name differs from its CloudFormation name in another way.
    #[test]
    fn every_row_matches_its_token_and_sdk_path_and_no_identifier() {
        let mut count = 0;
        for row in rows() {
            let Some(resource) = generated::resource_by_cfn(row.cfn_type) else { continue };
            assert!(paths(resource.token()).any(|path| path == row.path), "{}", row.cfn_type);
            let top = row.path.split('/').next().and_then(|name| resolve(resource, name));
            assert!(top.is_some(), "{} {}", row.cfn_type, row.path);
            // `resolve` does not enter unions.
            let Some(target) = resolve(resource, row.path) else { continue };
            assert!(target.path.eq_ignore_ascii_case(row.path), "{} {}", row.cfn_type, target.path);
            assert!(resource.primary_identifier().iter().all(|part| part != target.path), "{}", row.cfn_type);
            count += 1;
        }
        assert!(count >= 20, "{count}");
        assert_eq!(paths("AWS::Location::APIKey").count() + paths("ApiKey").count() + paths("").count(), 0);
    }
}
