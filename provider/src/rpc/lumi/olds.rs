//! Recovers a program's old inputs from the properties that the 2017 engine has stored.
//!
//! After Create, the engine overwrites the properties with the result of Get. After any later deployment it stores the
//! program's properties alone. It never stores empty lists or objects.

use lifecycle::model::{Mark, Object, ResourceType, present, writes};
use lifecycle::state::{Adoption, Gap, Ownership, project_import};
use metadata::view::Resource;
use value::{Map, Value};

/// Added to a result of Get that has no string output. No type has a property of this name.
pub(super) const ID: &str = "id";

/// Whether the properties include a result of Get. An output that has no value yet is stored as an object or not at all.
pub(super) fn has_outputs(resource: Resource, properties: &Map) -> bool {
    properties.iter().any(|(key, value)| {
        let is_output = key == ID || resource.properties().get(key).is_some_and(|property| !property.input());
        is_output && key != super::resource::NAME && value.as_str().is_some_and(|text| !text.is_empty())
    })
}

/// Narrows a result of Get to what the program mentions, as after an import.
///
/// Unlike an imported resource, this one was created from the program. Its write-only values and tags are therefore the
/// program's, and so are the entries of a list or map that the program sets, unless AWS is known to add its own.
pub(super) fn adopt(resource_type: ResourceType, olds: &Map, news: &Map) -> Adoption {
    let object = Object::of(resource_type);
    let mut live = project_import(olds, object);
    // Get precedes every dependent, so only AWS can have added to a shared list, as it adds an instance's root volume.
    let mut listed = Ownership::default().listed(resource_type, news, &live).into_owned();
    listed.retain(|key, value| !value.is_null() && writes::is_extended(resource_type.cfn_type(), key));
    live.extend(listed);

    let mut adoption = Adoption::new(resource_type, &live, news);
    for (key, old) in olds {
        let place = object.member(key).1;
        // The projection drops write-only values at any depth, and empty containers.
        if place.is_write_only() || news.get(key) == Some(old) {
            adoption.inputs.insert(key.clone(), old.clone());
            continue;
        }

        let Some(projected) = live.get(key) else { continue };
        let is_owned = match present(news.get(key)) {
            Some(_) => {
                let alone = Map::from([(key.clone(), projected.clone())]);
                Adoption::new(resource_type, &alone, news).gap == Gap::Entries
            }
            None => place.tags.is_some() && !place.is_immutable(),
        };
        if is_owned && !writes::is_extended(resource_type.cfn_type(), key) {
            adoption.inputs.insert(key.clone(), projected.clone());
            adoption.unmanaged.remove(key);
        }
    }
    adoption
}

/// Restores the empty containers of create-only properties, whose loss would replace the resource in every deployment.
pub(super) fn restore_empty_containers(resource_type: ResourceType, olds: &mut Map, news: &Map) {
    for (key, new) in news {
        let place = Object::of(resource_type).member(key).1;
        if (place.is_immutable() || place.touches(new, Mark::CreateOnly)) && as_stored(new).as_ref() == olds.get(key) {
            olds.insert(key.clone(), new.clone());
        }
    }
}

/// Returns a value as the 2017 engine stores it: without nulls and empty containers.
fn as_stored(value: &Value) -> Option<Value> {
    match value {
        Value::Null => None,
        Value::Array(items) => Some(items.iter().filter_map(as_stored).collect::<Vec<_>>())
            .filter(|items| !items.is_empty())
            .map(Value::from),
        Value::Object(fields) => {
            let fields: Map = fields.iter().filter_map(|(key, field)| Some((key.clone(), as_stored(field)?))).collect();
            (!fields.is_empty()).then(|| fields.into())
        }
        other => Some(other.clone()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_entries_that_aws_adds_to_a_shared_list_are_not_adopted() {
        let properties = |name: &str, key: &str, ids: &[&str]| {
            let list: Vec<_> = ids.iter().map(|id| json!({ key: id })).collect();
            Map::from([(name.to_owned(), value::json::from_json(&list.into()))])
        };
        for (cfn_type, name, key, expected) in [
            ("AWS::EC2::Instance", "volumes", "volumeId", &["kept"][..]),
            ("AWS::IAM::Role", "policies", "policyName", &["first", "kept"]),
        ] {
            let resource = generated::resource_by_cfn(cfn_type).unwrap_or_else(|| unreachable!("{cfn_type}"));
            let (olds, news) =
                (properties(name, key, &["first", "kept"]), properties(name, key, &["kept", "new", "more"]));
            assert_eq!(adopt(resource.into(), &olds, &news).inputs, properties(name, key, expected));
        }
    }
}
