//! Seeds generated values in list elements by content rather than position.

use std::collections::HashMap;

use cfn::Segment;
use serde_json::{Map, Value};

use crate::entropy::{Entropy, digest_hex};
use crate::schema::{InstancePath, ResourceType};

/// A callback for an object and its random generator.
type Visit<'f> = dyn FnMut(Entropy, &mut Map<String, Value>) + 'f;

/// Visits every object that could contain the path's last property.
///
/// An element's generator is keyed by its writable content, so reordering preserves generated values. Duplicates are
/// distinguished by occurrence.
pub(super) fn parents(
    resource: &ResourceType,
    path: &InstancePath,
    model: &mut Value,
    base_entropy: &Entropy,
    visit: &mut Visit<'_>,
) {
    let walk = Walk { resource, path };
    let Some((Segment::Name(_), prefix)) = path.segments().split_last() else { return };
    walk.at(model, 0, prefix.len(), base_entropy.clone(), visit);
}

struct Walk<'w> {
    resource: &'w ResourceType,
    path: &'w InstancePath,
}

impl Walk<'_> {
    /// `done` segments lead to `value`, and `until` segments lead to the target objects.
    fn at(&self, value: &mut Value, done: usize, until: usize, base_entropy: Entropy, visit: &mut Visit<'_>) {
        let step = if done < until { self.path.segments().get(done) } else { None };
        match (value, step) {
            (Value::Object(fields), None) => visit(base_entropy, fields),
            (Value::Object(fields), Some(Segment::Name(name))) => {
                if let Some(field) = fields.get_mut(name) {
                    self.at(field, done + 1, until, base_entropy.within(name), visit);
                }
            }
            (Value::Object(fields), Some(Segment::Each)) => {
                for (key, field) in fields {
                    self.at(field, done + 1, until, base_entropy.within(key), visit);
                }
            }
            // The path may omit the `*`.
            (Value::Array(items), step) => {
                let done = done + usize::from(matches!(step, Some(Segment::Each)));
                let mut earlier: HashMap<String, usize> = HashMap::new();
                for item in items {
                    let digest = self.digest(item, done);
                    let count = earlier.entry(digest.clone()).and_modify(|count| *count += 1).or_default();
                    let base_entropy = base_entropy.within(&digest).within(&count.to_string());
                    self.at(item, done, until, base_entropy, visit);
                }
            }
            (Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_), _) => {}
        }
    }

    /// Returns a digest of an element without its read-only values.
    fn digest(&self, item: &Value, done: usize) -> String {
        let prefix = self.path.segments().get(..done).unwrap_or_default();
        let mut own = item.clone();
        for below in self.resource.read_only.iter().filter_map(|path| path.below(prefix)) {
            below.remove(&mut own);
        }
        digest_hex(&[&own.to_string()])
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    fn filled(mut model: Value) -> Value {
        let schema = json!({"readOnlyProperties": ["/properties/Rules/*/Id", "/properties/Rules/*/Parts/*/No"]});
        let resource = ResourceType::new("A::B::C".to_owned(), schema);
        for path in resource.read_only.clone() {
            parents(&resource, &path, &mut model, &Entropy::new(&["e"]), &mut |mut base_entropy, fields| {
                fields.entry(path.short_name().to_owned()).or_insert_with(|| Value::from(base_entropy.hex(8)));
            });
        }
        model
    }

    #[test]
    fn values_follow_their_elements() {
        let first = filled(json!({"Rules": [{"A": 1}, {"A": 2, "Parts": [{"P": 1}, {"P": 1}]}]}));
        let other = filled(json!({"Rules": [{"A": 2, "Parts": [{"P": 1}, {"P": 1}]}, {"A": 1}]}));
        assert_eq!(first["Rules"][0], other["Rules"][1]);
        assert_eq!(first["Rules"][1], other["Rules"][0]);
        assert_ne!(first["Rules"][0]["Id"], first["Rules"][1]["Id"]);
        let parts = &first["Rules"][1]["Parts"];
        assert_ne!(parts[0]["No"], parts[1]["No"], "equal elements are different things");
        assert_eq!(filled(json!({"Rules": "none"})), json!({"Rules": "none"}));
    }
}
