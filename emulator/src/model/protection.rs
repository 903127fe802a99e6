//! Protects read-only and create-only properties from updates, and finds read-only values in a desired state.

use serde_json::Value;

use crate::codec::json;
use crate::schema::{InstancePath, ResourceType};

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Violation {
    /// A read-only value was added, changed or removed.
    ReadOnly(String),
    /// A create-only value was added, changed or removed.
    CreateOnly(String),
}

/// Compares a model with its patched version, reporting read-only violations first.
pub(crate) fn check(resource: &ResourceType, current: &Value, patched: &Value) -> Result<(), Violation> {
    let message = |list: &str, paths: Vec<&InstancePath>| {
        let pointers: Vec<&str> = paths.iter().map(|path| path.pointer()).collect();
        format!("Invalid patch update: {list} [{}] cannot be updated", pointers.join(", "))
    };
    let read_only = touched(&resource.read_only, current, patched);
    if !read_only.is_empty() {
        return Err(Violation::ReadOnly(message("readOnlyProperties", read_only)));
    }
    let create_only = touched(&resource.create_only, current, patched);
    if !create_only.is_empty() {
        return Err(Violation::CreateOnly(message("createOnlyProperties", create_only)));
    }
    Ok(())
}

/// Returns the read-only paths that a desired state sets, except those that are also create-only.
pub(crate) fn read_only_inputs<'t>(resource: &'t ResourceType, desired: &Value) -> Vec<&'t str> {
    let is_create_only =
        |path: &InstancePath| resource.create_only.iter().any(|other| other.segments() == path.segments());
    let given = resource.read_only.iter().filter(|path| !is_create_only(path) && !path.find(desired).is_empty());
    given.map(InstancePath::pointer).collect()
}

fn touched<'t>(paths: &'t [InstancePath], current: &Value, patched: &Value) -> Vec<&'t InstancePath> {
    paths.iter().filter(|path| is_touched(path, current, patched)).collect()
}

/// Whether an update changes the value at a path.
///
/// Inside arrays and maps only new values count, because elements can be removed and callers replace whole arrays
/// without their generated values.
fn is_touched(path: &InstancePath, current: &Value, patched: &Value) -> bool {
    let before = path.find(current);
    let after = path.find(patched);
    let is_inside_elements = path.has_wildcard() || before.iter().chain(&after).any(|(at, _)| has_index(at));
    if is_inside_elements {
        return after.iter().any(|(_, value)| !before.iter().any(|(_, known)| json::equal(known, value)));
    }
    before.len() != after.len() || before.iter().zip(&after).any(|((_, a), (_, b))| !json::equal(a, b))
}

fn has_index(at: &str) -> bool {
    at.split('/').any(|step| !step.is_empty() && step.bytes().all(|byte| byte.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn updates_respect_property_classes() {
        let resource = ResourceType::new(
            "T::T::T".to_owned(),
            json!({
                "readOnlyProperties": ["/properties/Arn", "/properties/Net/Vpc", "/properties/Rules/*/Id"],
                "createOnlyProperties": ["/properties/Name", "/properties/Net/Family", "/properties/Rules/*/Kind", "/properties/Seed"],
            }),
        );
        let current = json!({"Arn": "a", "Name": "n", "Size": 1, "Net": {"Vpc": "v", "Family": "4", "Open": true}, "Rules": [{"Id": "1", "Kind": "x", "V": 1}]});
        let read_only = |paths: &str| {
            Err(Violation::ReadOnly(format!("Invalid patch update: readOnlyProperties [{paths}] cannot be updated")))
        };
        let create_only = |paths: &str| {
            Err(Violation::CreateOnly(format!(
                "Invalid patch update: createOnlyProperties [{paths}] cannot be updated"
            )))
        };
        for (change, expected) in [
            (json!({"Size": 2}), Ok(())),
            (json!({"Arn": "b", "Name": "m"}), read_only("/properties/Arn")),
            (json!({"Arn": null}), read_only("/properties/Arn")),
            (
                json!({"Net": {"Family": "6", "Open": false, "Vpc": "v"}, "Name": "m"}),
                create_only("/properties/Name, /properties/Net/Family"),
            ),
            // Writing the parent without its children counts as changing them.
            (json!({"Net": {"Open": false}}), read_only("/properties/Net/Vpc")),
            (json!({"Net": {"Open": false, "Vpc": "v"}}), create_only("/properties/Net/Family")),
            // A property that is both create-only and write-only counts as changed when it is resent.
            (json!({"Seed": "s"}), create_only("/properties/Seed")),
            (json!({"Rules": [{"Kind": "x", "V": 2}]}), Ok(())),
            (json!({"Rules": []}), Ok(())),
            (json!({"Rules": [{"Kind": "y"}]}), create_only("/properties/Rules/*/Kind")),
            (json!({"Rules": [{"Id": "2"}]}), read_only("/properties/Rules/*/Id")),
        ] {
            let mut patched = current.clone();
            json_patch::merge(
                &mut patched,
                &json!({"Net": change.get("Net").map(|_| Value::Null).unwrap_or(current["Net"].clone())}),
            );
            json_patch::merge(&mut patched, &change);
            assert_eq!(check(&resource, &current, &patched), expected, "{change}");
        }
    }

    #[test]
    fn read_only_values_are_found_in_a_desired_state() {
        let resource = ResourceType::new(
            "T::T::T".to_owned(),
            json!({"readOnlyProperties": ["/properties/Arn", "/properties/Name"], "createOnlyProperties": ["/properties/Name"]}),
        );
        assert_eq!(read_only_inputs(&resource, &json!({"Name": "n"})), Vec::<&str>::new());
        assert_eq!(read_only_inputs(&resource, &json!({"Name": "n", "Arn": "a"})), ["/properties/Arn"]);
    }
}
