//! Applies the rows of `data/removals.tsv` to an update.

use cfn::Segment;
use serde_json::Value;

use crate::codec::json;
use crate::config::service_data::removals::{Condition, Effect, Removal, Test};
use crate::model::update::{Update, is_blank};
use crate::schema::InstancePath;

/// Returns the message of an update that omits a property which the handler needs.
pub(crate) fn rejection(removals: &[Removal], update: &Update<'_>) -> Option<String> {
    applicable(removals, update).find_map(|(effect, path)| match effect {
        Effect::Reject { message } if is_missing(path, update) => Some(match message {
            Some(message) => (*message).to_owned(),
            None => format!("Invalid request provided: {} is required in this update", path.short_name()),
        }),
        Effect::Reject { .. } | Effect::Keep | Effect::KeepEntries { .. } => None,
    })
}

/// Gives `updated` the omitted values and entries that the handler keeps, except those that would make it invalid.
pub(crate) fn restore(
    removals: &[Removal],
    update: &Update<'_>,
    is_valid: impl Fn(&Value) -> bool,
    updated: &mut Value,
) {
    for (effect, path) in applicable(removals, update) {
        let mut candidate = updated.clone();
        match effect {
            Effect::Keep => update.keep(path, &mut candidate),
            Effect::KeepEntries { .. } => {
                update.keep(path, &mut candidate);
                keep_entries(removals, path.segments(), 0, update.stored, &mut candidate);
            }
            Effect::Reject { .. } => {}
        }
        if candidate != *updated && is_valid(&candidate) {
            *updated = candidate;
        }
    }
}

/// The effect on each path of the rows whose conditions hold.
fn applicable<'r>(
    removals: &'r [Removal],
    update: &Update<'_>,
) -> impl Iterator<Item = (&'r Effect, &'r InstancePath)> {
    let rows = removals.iter().filter(|row| row.conditions.iter().all(|condition| holds(condition, update)));
    rows.flat_map(|row| row.paths.iter().map(move |path| (&row.effect, path)))
}

fn holds(Condition { path, test }: &Condition, update: &Update<'_>) -> bool {
    // A read fills in `false` for many omitted booleans.
    let is_set = |model| path.find(model).iter().any(|(_, value)| !is_blank(value) && **value != false);
    // The resource still has a write-only value that the update does not send.
    let has = || is_set(update.sent) || (is_set(update.stored) && !is_set(update.read));
    match test {
        Test::Has => has(),
        Test::Lacks => !has(),
        Test::Is(values) => path.get(update.sent).is_some_and(|value| match value {
            Value::String(text) => values.contains(&text.as_str()),
            other => values.contains(&other.to_string().as_str()),
        }),
        Test::Changed => update.changes(path),
        Test::Unchanged => !update.changes(path),
        Test::UnlessSet => !update.changes(path) || path.find(update.sent).is_empty(),
    }
}

/// Whether the resource has a value at the path, and the update has an object without one there.
fn is_missing(path: &InstancePath, update: &Update<'_>) -> bool {
    let has = |model| path.find(model).iter().any(|(_, value)| !is_blank(value));
    let parents = path.parent_objects(update.sent);
    (has(update.stored) || has(update.read))
        && parents.iter().any(|(_, parent)| parent.get(path.short_name()).is_none_or(is_blank))
}

/// Appends the entries that `new` lacks to each list at `path`. `old` and `new` are the values after `depth` segments.
fn keep_entries(removals: &[Removal], path: &[Segment], depth: usize, old: &Value, new: &mut Value) {
    if let Some(Segment::Name(name)) = path.get(depth) {
        if let (Some(old), Some(new)) = (old.get(name), new.get_mut(name)) {
            keep_entries(removals, path, depth + 1, old, new);
        }
        return;
    }
    let (Value::Array(old), Value::Array(new)) = (old, new) else { return };
    let key = key(removals, path.get(..depth).unwrap_or(path));
    for entry in old {
        let has_key = key.iter().any(|name| entry.get(name).is_some());
        let is_same = |other: &Value| {
            if has_key { key.iter().all(|name| entry.get(name) == other.get(name)) } else { json::equal(entry, other) }
        };
        match (new.iter_mut().find(|other| is_same(other)), depth == path.len()) {
            (None, true) => new.push(entry.clone()),
            (Some(same), false) => keep_entries(removals, path, depth + 1, entry, same),
            (None, false) | (Some(_), true) => {}
        }
    }
}

/// The properties that identify an entry of a list.
fn key<'r>(removals: &'r [Removal], list: &[Segment]) -> &'r [&'static str] {
    let mut rows = removals.iter().filter(|row| row.paths.iter().any(|path| path.segments() == list));
    let key = rows.find_map(|row| match &row.effect {
        Effect::KeepEntries { key } => Some(key.as_slice()),
        Effect::Keep | Effect::Reject { .. } => None,
    });
    key.unwrap_or_default()
}
