//! Recognizes a live property that only repeats or encodes another property of its object.
//!
//! Only known pairs count. A value that merely equals its sibling may be someone's setting, for which an update must warn
//! or stop.

use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::values::repeats;
use crate::compare::encodings::{are_encodings, encodes};
use crate::model::writes::COPIES;

/// Whether the property `name` of `live` is AWS's copy of a sibling that `patched` keeps.
pub(super) fn is_copy_of_kept(cfn_type: &str, name: &str, live: &Map, patched: &Map) -> bool {
    let Some(copy) = live.get(name) else { return false };
    live.iter().any(|(sibling, original)| {
        let is_encoding = are_encodings(name, sibling) && (encodes(original, copy) || encodes(copy, original));
        (is_encoding || is_listed_copy(cfn_type, [name, sibling.as_str()], copy, original))
            && patched.get(sibling).is_some_and(|sent| equal_ignoring_secrets(sent, original))
    })
}

/// Whether `sent` is `live` without encodings that follow from the ones that stay.
pub(super) fn loses_only_encodings(live: &Value, sent: &Value) -> bool {
    match (live.unsecret(), sent.unsecret()) {
        (Value::Object(live), Value::Object(sent)) => {
            // Base64, which has the longer name, is always exact.
            let follows = |name: &str, value: &Value| {
                sent.iter()
                    .any(|(key, kept)| are_encodings(name, key) && (key.len() > name.len() || encodes(value, kept)))
            };
            sent.keys().all(|name| live.contains_key(name))
                && live.iter().all(|(name, value)| match sent.get(name) {
                    Some(sent) => loses_only_encodings(value, sent),
                    None => follows(name, value),
                })
        }
        (Value::Array(live), Value::Array(sent)) => {
            live.len() == sent.len() && live.iter().zip(sent).all(|(live, sent)| loses_only_encodings(live, sent))
        }
        (live, sent) => live == sent,
    }
}

fn is_listed_copy(cfn_type: &str, [one, other]: [&str; 2], copy: &Value, original: &Value) -> bool {
    let is_pair = |names| names == (one, other) || names == (other, one);
    COPIES.iter().filter(|(name, names, _)| *name == cfn_type && is_pair(*names)).any(|(.., filled)| {
        let filled: Vec<Value> = filled.iter().map(|text| Value::from(*text)).collect();
        repeats(copy, filled.iter().chain([original]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_pair_names_two_properties_of_one_object() {
        for (cfn_type, (one, other), _) in COPIES {
            let resource = generated::resource_by_cfn(cfn_type).unwrap_or_else(|| unreachable!("{cfn_type}"));
            let mut objects = resource.object_types().iter().map(|object| object.properties());
            assert!(objects.any(|it| it.get(one).is_some() && it.get(other).is_some()), "{cfn_type} {one} {other}");
        }
    }
}
