//! The models of one update, on which handler rules and removals depend.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::codec::json;
use crate::schema::InstancePath;

/// The resource before an update, and the model that its handler gets.
#[derive(Clone, Copy)]
pub(crate) struct Update<'m> {
    /// The full model, with write-only values.
    pub(crate) stored: &'m Value,
    /// The model that the read handler reports.
    pub(crate) read: &'m Value,
    /// The patched `read`.
    pub(crate) sent: &'m Value,
}

/// Something that AWS's handler does, besides storing the model, because an update has a write-only value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SideEffect {
    /// The JSON pointer of the value.
    pub path: String,
    /// What the handler does, such as `reboots the broker`.
    pub effect: String,
    /// Whether the resource already had the value.
    #[serde(rename = "repeated")]
    pub is_repeated: bool,
}

impl Update<'_> {
    /// Whether the patch has changed something at a path. Sending a write-only value counts.
    pub(crate) fn changes(&self, path: &InstancePath) -> bool {
        path.differs(self.read, self.sent)
    }

    /// Whether the patch has changed a top-level property and no other.
    pub(crate) fn changes_only(&self, name: &str) -> bool {
        let Update { read, sent, .. } = *self;
        let mut names = [read, sent].into_iter().filter_map(Value::as_object).flat_map(|model| model.keys());
        read != sent && names.all(|other| other == name || read.get(other) == sent.get(other))
    }

    /// Whether the update sends a value at a concrete pointer that the resource already has.
    pub(crate) fn repeats(&self, pointer: &str) -> bool {
        self.sent.pointer(pointer).zip(self.stored.pointer(pointer)).is_some_and(|(sent, old)| is_part_of(sent, old))
    }

    /// Gives `updated` the stored values at a path that the update omits or replaces with `{}`.
    ///
    /// List elements are paired by position. Nothing is kept below an object that the update removes.
    pub(crate) fn keep(&self, path: &InstancePath, updated: &mut Value) {
        for (pointer, old) in path.find(self.stored) {
            let is_omitted = |value: &Value| value.as_object().is_some_and(|fields| fields.is_empty());
            let parent = pointer.rsplit_once('/').map_or("", |(parent, _)| parent);
            if !self.sent.pointer(&pointer).is_none_or(is_omitted) {
                continue;
            }
            match updated.pointer_mut(parent) {
                Some(Value::Object(fields)) => _ = fields.insert(path.short_name().to_owned(), old.clone()),
                // A read omits an object that has only write-only values.
                None if self.read.pointer(parent).is_none() && !path.has_wildcard() => {
                    path.set(updated, old.clone());
                }
                Some(_) | None => {}
            }
        }
    }
}

/// Whether a value is an empty string, list or object, as reads return for many omitted properties.
pub(crate) fn is_blank(value: &Value) -> bool {
    json::is_empty(value) || *value == ""
}

/// Whether `whole` equals `part` but for added properties and the order of lists.
fn is_part_of(part: &Value, whole: &Value) -> bool {
    match (part, whole) {
        (Value::Object(part), Value::Object(whole)) => {
            part.iter().all(|(key, field)| whole.get(key).is_some_and(|other| is_part_of(field, other)))
        }
        (Value::Array(part), Value::Array(whole)) => {
            part.len() == whole.len() && part.iter().all(|item| whole.iter().any(|other| is_part_of(item, other)))
        }
        _ => json::equal(part, whole),
    }
}
