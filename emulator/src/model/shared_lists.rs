//! Converts between child resources and the entries that stand for them in a list of their parent.

use std::collections::HashSet;

use serde_json::Value;

use crate::codec::json;
use crate::config::service_data::shared_lists::ChildList;

/// Returns the entries of a top-level list, which may be absent.
pub(crate) fn entries<'m>(model: &'m Value, list: &str) -> &'m [Value] {
    model.get(list).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// Edits a top-level list, and omits it if that empties it, as AWS's reads do.
pub(crate) fn edit(model: &mut Value, list: &str, change: impl FnOnce(&mut Vec<Value>)) {
    let mut changed = entries(model, list).to_vec();
    change(&mut changed);
    if let Some(fields) = model.as_object_mut() {
        if changed.is_empty() {
            fields.remove(list)
        } else {
            fields.insert(list.to_owned(), changed.into())
        };
    }
}

/// Returns the entries of `list` that `other` lacks.
pub(crate) fn difference<'l>(list: &'l [Value], other: &[Value]) -> Vec<&'l Value> {
    let other: HashSet<&Value> = other.iter().collect();
    list.iter().filter(|entry| !other.contains(entry)).collect()
}

/// Applies to `written` the changes by which `current` differs from `before`.
///
/// A handler acts on the difference between the previous and the desired model. It therefore leaves alone a child that
/// was created while the update ran, and does not restore one that was deleted.
pub(crate) fn rebase(written: &mut Vec<Value>, before: &[Value], current: &[Value]) {
    let removed: HashSet<&Value> = difference(before, current).into_iter().collect();
    written.retain(|entry| !removed.contains(entry));
    let added: Vec<Value> = difference(current, &[before, written].concat()).into_iter().cloned().collect();
    written.extend(added);
}

/// Returns the property that identifies a child's parent, and the value that it must have.
pub(crate) fn parent_of<'a>(rule: &'a ChildList, child: &'a Value) -> Option<(&'a str, &'a str)> {
    rule.references.iter().find_map(|(own, parents)| Some((parents.as_str(), child.get(own)?.as_str()?)))
}

/// Returns the index of a child's entry. The entry may have more key properties, such as the ports that EC2 fills in.
pub(crate) fn position(rule: &ChildList, list: &[Value], child: &Value) -> Option<usize> {
    list.iter().position(|entry| {
        rule.key.iter().all(|name| child.get(name).is_none_or(|value| json::equal(value, &entry[name])))
    })
}

/// Adds a child's entry to a list, or overwrites the one with its key.
pub(crate) fn put_entry(rule: &ChildList, list: &mut Vec<Value>, child: &Value) {
    match position(rule, list, child).and_then(|index| list.get_mut(index)) {
        Some(entry) => copy_values(rule, child, entry),
        None => {
            let names = rule.key.iter().chain(&rule.values);
            list.push(names.filter_map(|name| Some((name.clone(), child.get(name)?.clone()))).collect());
        }
    }
}

/// Copies the properties that a child and its entry share beside the key, in either direction.
pub(crate) fn copy_values(rule: &ChildList, from: &Value, to: &mut Value) {
    let Some(fields) = to.as_object_mut() else { return };
    for name in &rule.values {
        match from.get(name) {
            Some(value) => fields.insert(name.clone(), value.clone()),
            None => fields.remove(name),
        };
    }
}
