//! Applies `ignoreChanges` by the engine's rule, `PropertyPath.Reset`.
//!
//! The engine has applied that rule before Check, and a second pass changes nothing but what Check has added. The engine
//! leaves the pass to the provider in the Diff of a refresh and in its probe of dependents.

use std::collections::BTreeSet;

use value::{Map, Segment, Value};

use crate::compare::{Comparison, Secrecy};
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::place::{Object, unsecret_mut};
use crate::model::resource_type::ResourceType;
use crate::model::tags;
use crate::state::secrets::secret_if;

/// [`reset`] against the `recorded` inputs, which lack what Check has added under an ignored path in earlier runs.
pub(crate) fn reset_checked(
    resource_type: ResourceType,
    ignored: &IgnoreChanges,
    recorded: &Map,
    engine_inputs: Option<&Map>,
    news: &Map,
) -> Option<Map> {
    if ignored.is_empty() {
        return None;
    }

    // Reordering a set causes no update, so only the engine's inputs have the order that it has copied from.
    let object = Object::of(resource_type);
    let mut old = recorded.clone();
    for (name, value) in &mut old {
        if let Some(input) = engine_inputs.and_then(|inputs| inputs.get(name))
            && Comparison::desired(Secrecy::Counts).matches(value, input, object.member(name).1)
        {
            value.clone_from(input);
        }
    }
    let mut news = with_old_values(ignored, &old, news.clone());
    withhold_default_tags(resource_type, ignored, &old, &mut news);
    Some(news)
}

/// Removes new default tags under `tags[*]`, where the engine's rule keeps the length of a list and an added map.
fn withhold_default_tags(resource_type: ResourceType, ignored: &IgnoreChanges, old: &Map, news: &mut Map) {
    let Some(name) = resource_type.resource.tags().map(|tags| tags.property) else { return };
    let old_keys = tags::keys(old.get(name));
    let is_added = |key: &str| resource_type.settings.default_tags.contains_key(key) && !old_keys.contains(key);
    if !ignored.lists_entries_of(name) || !tags::keys(news.get(name)).into_iter().any(is_added) {
        return;
    }
    match news.get_mut(name).map(unsecret_mut) {
        Some(Value::Array(items)) => items.retain(|tag| !tags::key(tag).is_some_and(is_added)),
        Some(Value::Object(members)) => members.retain(|key, _| !is_added(key)),
        _ => {}
    }
    if !old.contains_key(name) && tags::keys(news.get(name)).is_empty() {
        news.remove(name);
    }
}

/// Resets the ignored paths of `new` to their old values, and removes ignored keys that `old` lacks. Skips invalid
/// paths, and what `new` adds or removes above the last step of a path. Returns `None` if `paths` is empty.
pub fn reset(paths: &[String], old: &Map, new: &Map) -> Option<Map> {
    (!paths.is_empty()).then(|| with_old_values(&IgnoreChanges::parse(paths), old, new.clone()))
}

/// [`reset`] for parsed paths.
pub(crate) fn with_old_values(ignored: &IgnoreChanges, old: &Map, new: Map) -> Map {
    if ignored.is_empty() {
        return new;
    }

    let (old, mut new) = (Value::Object(old.clone()), Value::Object(new));
    for path in ignored.paths() {
        reset_at(path.segments(), &old, &mut new, [false; 2]);
    }
    // No path is empty, so the root stays an object.
    new.as_object_mut().map(std::mem::take).unwrap_or_default()
}

/// Returns whether the path fits both values. A wildcard ends at the first element that it does not fit.
fn reset_at(path: &[Segment], old: &Value, new: &mut Value, [is_old_secret, is_new_secret]: [bool; 2]) -> bool {
    let Some((first, rest)) = path.split_first() else {
        *new = secret_if(is_old_secret && !is_new_secret, old.clone());
        return true;
    };

    let secrets = [is_old_secret || old.is_secret(), is_new_secret || new.is_secret()];
    let is_wildcard = matches!(first, Segment::Key(key) if key == "*");
    let member = |key: &str, old: &Value, new: &mut Map| match (old.get(key), new.get_mut(key)) {
        (None, _) if rest.is_empty() => {
            new.remove(key);
            true
        }
        (Some(old), None) if rest.is_empty() => reset_at(rest, old, new.entry(key.to_owned()).or_default(), secrets),
        (old, Some(new)) => reset_at(rest, old.unwrap_or(&Value::Null), new, secrets),
        (old, None) => old.is_none(),
    };

    match (first, old.unsecret(), unsecret_mut(new)) {
        (_, Value::Array(old), Value::Array(new)) if is_wildcard => {
            old.iter().zip(new.iter_mut()).all(|(old, new)| reset_at(rest, old, new, secrets)) && old.len() == new.len()
        }
        (_, old @ Value::Object(members), Value::Object(new)) if is_wildcard => {
            let mut keys: BTreeSet<_> = members.keys().cloned().collect();
            if rest.is_empty() {
                keys.extend(new.keys().cloned());
            }
            keys.iter().all(|key| member(key, old, new))
        }
        (_, _, new) if is_wildcard => rest.is_empty() && matches!(new, Value::Array(_) | Value::Object(_)),
        (Segment::Index(index), Value::Array(old), Value::Array(new)) => match (old.get(*index), new.get_mut(*index)) {
            (Some(old), Some(new)) => reset_at(rest, old, new, secrets),
            (old, new) => rest.is_empty() && old.is_none() && new.is_none(),
        },
        (Segment::Index(_), old, new) => old.as_array().is_none() && new.as_array().is_none(),
        (Segment::Key(key), old, Value::Object(new)) => {
            (rest.is_empty() || old.as_object().is_some()) && member(key, old, new)
        }
        (Segment::Key(key), old, _) if rest.is_empty() => old.get(key).is_none(),
        (Segment::Key(_), old, _) => old.as_object().is_none(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use super::*;
    use crate::model::requests::Settings;

    fn members(json: &Json) -> Map {
        value::json::from_json(json).as_object().cloned().unwrap_or_default()
    }

    #[test]
    fn ignored_paths_keep_their_old_values() {
        let (old, new) =
            (json!({ "a": 1, "o": { "x": 1, "y": 2 } }), json!({ "a": 2, "o": { "x": 3, "z": 4 }, "b": 5 }));
        check("a", &old, &new, json!({ "a": 1, "o": { "x": 3, "z": 4 }, "b": 5 }));
        check("o", &old, &new, json!({ "a": 2, "o": { "x": 1, "y": 2 }, "b": 5 }));
        check("o.x", &old, &new, json!({ "a": 2, "o": { "x": 1, "z": 4 }, "b": 5 }));
        check("o.*", &old, &new, json!({ "a": 2, "o": { "x": 1, "y": 2 }, "b": 5 }));
        // A newly added value is removed.
        check("b", &old, &new, json!({ "a": 2, "o": { "x": 3, "z": 4 } }));
        check("*", &old, &new, old.clone());
        // Missing paths, paths into scalars, and invalid paths.
        for path in ["n", "n.x", "a.x", "o[0]", "", "[", "a["] {
            check(path, &old, &new, new.clone());
        }
        // Lists keep their length and order.
        let (old, new) =
            (json!({ "l": [{ "x": 1 }, { "x": 2 }] }), json!({ "l": [{ "x": 3 }, { "x": 4 }, { "x": 5 }] }));
        check("l[1]", &old, &new, json!({ "l": [{ "x": 3 }, { "x": 2 }, { "x": 5 }] }));
        check("l[2]", &old, &new, new.clone());
        check("l[9]", &old, &new, new.clone());
        // An added element, or an added object above the parent, keeps its values.
        check("l[2].x", &old, &new, new.clone());
        check("l[*].x", &old, &new, json!({ "l": [{ "x": 1 }, { "x": 2 }, { "x": 5 }] }));
        let nested = json!({ "a": { "b": { "c": 1 } } });
        check("a.b.c", &json!({}), &nested, nested.clone());
        check("a.b", &json!({}), &nested, json!({ "a": {} }));
        // A wildcard ends at an element from which the parent is removed.
        let new = json!({ "l": [{}, { "o": { "x": 3 } }] });
        check("l[*].o.x", &json!({ "l": [{ "o": { "x": 1 } }, { "o": { "x": 2 } }] }), &new, new.clone());

        #[track_caller]
        fn check(path: &str, old: &Json, new: &Json, expected: Json) {
            let found = reset(&[path.to_owned()], &members(old), &members(new));
            assert_eq!(found, Some(members(&expected)), "path {path:?}");
        }
    }

    #[test]
    fn secrets_are_looked_through() {
        let secret = |x: i32| Map::from([("o".to_owned(), Value::secret(Value::object([("x", x.into())])))]);
        assert_eq!(reset(&["o.x".to_owned()], &secret(1), &secret(2)), Some(secret(1)));
        let marked = Map::from([("o".to_owned(), Value::object([("x", Value::secret(1))]))]);
        assert_eq!(reset(&["o.x".to_owned()], &secret(1), &members(&json!({ "o": { "x": 2 } }))), Some(marked));
    }

    #[test]
    fn ignored_tags_withhold_new_default_tags() {
        let defaults = tags::DefaultTags::from([("team".to_owned(), "a".into())]);
        let settings = &*Box::leak(Box::new(Settings { default_tags: defaults.clone(), ..Settings::default() }));
        for (cfn_type, own) in [
            ("AWS::Logs::LogGroup", json!([{ "key": "k", "value": "v" }])),
            ("AWS::SSM::Parameter", json!({ "k": "v" })),
        ] {
            let resource = generated::resource_by_cfn(cfn_type).expect("an embedded type");
            for (path, old) in
                ["tags", "tags[*]", "*"].into_iter().flat_map(|it| [(it, json!({})), (it, json!({ "tags": own }))])
            {
                let mut checked = members(&old);
                tags::defaults::merge(resource, &defaults, &mut checked).expect("valid tags");
                // From the second run on, the engine's inputs have the default tag.
                for engine_inputs in [&members(&old), &checked] {
                    let found = reset_checked(
                        ResourceType { resource, settings },
                        &IgnoreChanges::parse(&[path.to_owned()]),
                        &members(&old),
                        Some(engine_inputs),
                        &checked,
                    );
                    assert_eq!(found, Some(members(&old)), "{cfn_type} {path} {old}");
                }
            }
        }
    }

    #[test]
    fn no_ignored_paths_returns_none() {
        assert_eq!(reset(&[], &Map::new(), &Map::new()), None);
    }
}
