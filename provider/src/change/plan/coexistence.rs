//! Decides whether a resource can coexist with its replacement, using `cf-schemas/semantics/replacement.yaml`.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::LazyLock;

use metadata::view::Resource;
use serde::Deserialize;
use value::{Map, Value};

use crate::compare::hints;
use crate::model::place::{Object, Shape};

static FACTS: LazyLock<Facts> = LazyLock::new(|| {
    serde_saphyr::from_str(include_str!("../../../../cf-schemas/semantics/replacement.yaml"))
        .expect("the embedded replacement.yaml is checked by a test")
});

/// The file explains each field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Facts {
    unconstrained: BTreeSet<String>,
    singletons: BTreeSet<String>,
    singleton_suffixes: Vec<String>,
    exclusive_by_default: Vec<String>,
    exclusive: BTreeMap<String, Vec<String>>,
}

/// Whether the type has no unique name.
pub(super) fn is_unconstrained(resource: Resource) -> bool {
    FACTS.unconstrained.contains(resource.cfn_type())
}

/// Whether the old and the new resource would compete for something other than a name.
pub(super) fn conflict(resource: Resource, olds: &Map, news: &Map) -> bool {
    let cfn_type = resource.cfn_type();
    let paths = match FACTS.exclusive.get(cfn_type) {
        Some(paths) => paths,
        None if is_unconstrained(resource) => return false,
        None if FACTS.singletons.contains(cfn_type) => return true,
        None if FACTS.singleton_suffixes.iter().any(|suffix| cfn_type.ends_with(suffix)) => return true,
        None => &FACTS.exclusive_by_default,
    };
    let name = resource.auto_name().and_then(|spec| resource.properties().get(spec.property));
    paths.iter().filter(|path| name.is_none_or(|name| name.cfn_name() != *path)).any(|path| {
        let [old, new] = [olds, news].map(|inputs| values_at(inputs, Object::of(resource), path));
        let taken: HashSet<_> = old.into_iter().filter_map(hints::as_text).collect();
        let may_be_taken =
            |value: &Value| value.is_unknown() || hints::as_text(value).is_some_and(|text| taken.contains(&text));
        !taken.is_empty() && new.into_iter().any(may_be_taken)
    })
}

/// The values at a path of CloudFormation names. Lists on the way are flattened.
fn values_at<'v>(members: &'v Map, object: Object, path: &str) -> Vec<&'v Value> {
    let (name, rest) = path.split_once('/').unwrap_or((path, ""));
    let start =
        object.properties.get_cfn(name).and_then(|found| Some((members.get(found.name())?, object.place(found))));
    let (mut pending, mut found) = (Vec::from_iter(start), Vec::new());
    while let Some((value, place)) = pending.pop() {
        let value = value.unsecret();
        match (value, place.shape(value)) {
            (Value::Array(_), _) => pending.extend(place.parts(value)),
            (Value::Object(members), Shape::Declared(object)) => found.extend(values_at(members, object, rest)),
            _ => found.push(value),
        }
    }
    found
}

#[cfg(all(test, feature = "embedded"))]
mod tests {
    use metadata::view::{Properties, Type};

    use super::*;

    fn has_path(properties: Properties, path: &str) -> bool {
        let (name, rest) = path.split_once('/').unwrap_or((path, ""));
        let Some(property) = properties.get_cfn(name).filter(|property| property.input()) else { return false };
        let ty = if let Type::Array(element) = property.ty() { element.get() } else { property.ty() };
        if let Type::Object(object) = ty { has_path(object.properties(), rest) } else { rest.is_empty() }
    }

    #[test]
    fn every_entry_names_an_existing_type_and_input() {
        let types: BTreeMap<_, _> =
            generated::resources().map(|found| (found.cfn_type(), found.properties())).collect();
        let listed = FACTS.unconstrained.iter().chain(&FACTS.singletons).chain(FACTS.exclusive.keys());
        let mut unknown: Vec<_> = listed.filter(|name| !types.contains_key(name.as_str())).collect();
        for (name, paths) in &FACTS.exclusive {
            unknown
                .extend(paths.iter().filter(|path| types.get(name.as_str()).is_none_or(|all| !has_path(*all, path))));
        }
        unknown
            .extend(FACTS.exclusive_by_default.iter().filter(|path| !types.values().any(|all| has_path(*all, path))));
        assert!(unknown.is_empty(), "replacement.yaml: {unknown:?}");
    }
}
