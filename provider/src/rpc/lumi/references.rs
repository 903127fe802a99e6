//! Handles references to other resources. Check and InspectChange receive URNs where Create and Update receive ids.

use value::{Map, Unknown, Value};

const URN_PREFIX: &str = "urn:lumi:";
/// Ends the URN of a resource that the plan replaces.
const REPLACED_SUFFIX: &str = "#<new-id(replace)>";

/// Gives each reference its old value if it is presumably unchanged, and makes it unknown otherwise.
///
/// Get has overwritten the stored references of a new resource with ids, which cannot be compared with URNs. Such a
/// reference counts as unchanged, because the alternative replaces every subnet of an unchanged VPC. Update receives the
/// real id, and applies or rejects a change.
pub(super) fn resolve(news: &mut Map, olds: Option<&Map>) {
    for (key, new) in news {
        resolve_value(new, olds.and_then(|olds| olds.get(key)));
    }
}

fn resolve_value(new: &mut Value, old: Option<&Value>) {
    match new {
        Value::Object(fields) => resolve(fields, old.and_then(Value::as_object)),
        Value::Array(items) => {
            // AWS may have reordered the list, so only the elements without an equal are paired by position.
            let olds = old.and_then(Value::as_array).into_iter().flatten();
            let (equal, others): (Vec<_>, Vec<_>) = olds.partition(|old| items.contains(old));
            let mut others = others.into_iter();
            for item in items.iter_mut().filter(|item| !equal.contains(&&**item)) {
                resolve_value(item, others.next());
            }
        }
        Value::String(urn) if urn.starts_with(URN_PREFIX) => {
            let is_same = |old: &&str| !urn.ends_with(REPLACED_SUFFIX) && (old == urn || !old.starts_with(URN_PREFIX));
            *new = old.and_then(Value::as_str).filter(is_same).map_or(Value::Unknown(Unknown::String), Value::from);
        }
        _ => {}
    }
}
