//! Finds what else `pulumi up --refresh` would revert, before the error of a stop offers that command.
//!
//! For example, an update stops for a changed list of a service that autoscaling has taken from two tasks to nine. The
//! refresh that overwrites the list would also scale the service back.

use serde_json::Value as Json;
use value::{Map, PropertyPath, Value};

use super::prepare::untouched::Untouched;
use super::{Intent, Stop};
use crate::compare::is_equal;
use crate::model::convert;
use crate::model::place::{Object, Shape, present};
use crate::state::immutable;

/// The paths of the drifted inputs that `stop` does not name and that the program does not ignore. They end at lists and
/// maps, whose keys may be secret.
pub(crate) fn by_refresh(intent: Intent<'_>, model: &Json, stop: &Stop) -> Vec<String> {
    let Intent { resource_type, state, old, new, ignore_changes, .. } = intent;
    let named: Vec<String> = match stop {
        Stop::UnlistedEntries(lists) => lists.iter().map(|list| list.path.clone()).collect(),
        Stop::IgnoredValues(lists) => lists.clone(),
        Stop::Conflict(conflict) => vec![conflict.path.to_string()],
        Stop::Overwrites(changes) => changes.iter().map(|change| change.path.clone()).collect(),
        Stop::IgnoredKeys(_) | Stop::GuessedSecrets(_) | Stop::NoUpdateHandler | Stop::Inapplicable(_) => {
            return Vec::new();
        }
    };
    let named = Vec::from_iter(named.iter().filter_map(|path| PropertyPath::parse(path).ok()));
    let Ok(live) = convert::from_cfn(model, resource_type.properties()) else { return Vec::new() };
    let mut drifted = state.with_certain_drift(old, &live).into_owned();
    immutable::keep(old, &mut drifted, resource_type);
    let kept = Untouched::of(resource_type, old, new).changed_in(state, &live);

    let mut paths = Vec::new();
    search(Object::of(resource_type), [old, new, &drifted], &PropertyPath::new(), &mut paths);
    let is_named = |path: &PropertyPath| named.iter().any(|named| path.contains(named) || named.contains(path));
    paths.retain(|path| !ignore_changes.overlaps(path) && (kept.has_list(path) || !is_named(path)));
    paths.iter().map(PropertyPath::to_string).collect()
}

fn search(object: Object, versions: [&Map; 3], path: &PropertyPath, found: &mut Vec<PropertyPath>) {
    for name in versions[1].keys() {
        let [old, new, drifted] = versions.map(|members| present(members.get(name)).map(Value::unsecret));
        let Some(value) = new.filter(|_| !is_equal(old, drifted) && !is_equal(new, drifted)) else { continue };
        let path = path.join(name.as_str());
        match (object.member(name).1.shape(value), [old, new, drifted].map(|side| side?.as_object())) {
            (Shape::Declared(object), [Some(old), Some(new), Some(drifted)]) => {
                search(object, [old, new, drifted], &path, found);
            }
            // The edit overwrites this value with or without a refresh.
            (Shape::Leaf, _) if !is_equal(old, new) => {}
            _ => found.push(path),
        }
    }
}
