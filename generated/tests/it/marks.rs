//! The paths that SDKs and YAML hosts derive from `replaceOnChanges` marks and pass to the engine as a resource option.

use std::collections::{BTreeSet, HashSet};

use generated::{PACKAGE_SCHEMA_ZST, resources};
use serde_json::Value;

fn properties(owner: &Value) -> impl Iterator<Item = (&String, &Value)> {
    owner["properties"].as_object().into_iter().flatten()
}

/// The token of the named type inside any lists and maps.
fn element(mut property: &Value) -> Option<&str> {
    while let Some(inner) = property.get("items").or_else(|| property.get("additionalProperties")) {
        property = inner;
    }
    property["$ref"].as_str()?.strip_prefix("#/types/")
}

/// The types that have a mark at any depth. Some others have too many paths to walk.
fn types_with_marks(types: &Value) -> HashSet<&str> {
    let mut found = HashSet::new();
    loop {
        let count = found.len();
        for (token, ty) in types.as_object().unwrap() {
            let leads_to_mark =
                |it: &Value| it["replaceOnChanges"] == true || element(it).is_some_and(|it| found.contains(it));
            if properties(ty).any(|(_, property)| leads_to_mark(property)) {
                found.insert(token.as_str());
            }
        }
        if found.len() == count {
            return found;
        }
    }
}

/// The engine would replace the resource for a change that Diff reports as an update, without its warnings.
#[test]
fn every_mark_on_an_input_is_create_only_in_the_metadata() {
    let package: Value = serde_json::from_slice(&zstd::decode_all(PACKAGE_SCHEMA_ZST).unwrap()).unwrap();
    let marked_types = types_with_marks(&package["types"]);
    let (mut nested_marks, mut stale) = (0, BTreeSet::new());
    for resource in resources() {
        let spec = &package["resources"][resource.token()];
        let create_only =
            Vec::from_iter(resource.create_only().iter().map(|path| format!("{}/", path.replace("/*", ""))));
        let inputs = properties(spec).filter(|(name, _)| spec["inputProperties"].get(name).is_some());
        let mut pending = Vec::from_iter(inputs.map(|(name, property)| (format!("{name}/"), property, Vec::new())));
        while let Some((path, property, mut outer)) = pending.pop() {
            if property["replaceOnChanges"] == true {
                nested_marks += usize::from(!outer.is_empty());
                if !create_only.iter().any(|prefix| path.starts_with(prefix)) {
                    stale.insert((resource.token(), path));
                }
            } else if let Some(token) = element(property).filter(|it| marked_types.contains(it) && !outer.contains(it))
            {
                outer.push(token);
                let inner = properties(&package["types"][token]);
                pending.extend(inner.map(|(name, property)| (format!("{path}{name}/"), property, outer.clone())));
            }
        }
    }
    assert!(nested_marks > 0 && stale.is_empty(), "{stale:?}");
}
