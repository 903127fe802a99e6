//! Finds the parts of a successful write that had no effect.
//!
//! Handlers report SUCCESS for requests that they ignore in part. Adding `objectLockEnabled` to a bucket changes nothing,
//! and removing `maxSessionDuration` from a role keeps its value. Only the read after the write shows that.
//!
//! Some cases are not found:
//!
//! - A property that was removed from a list element is reported only if its other values identify the element, and
//!   never if the whole list is secret.
//! - A value that AWS never returns is reported by the run that writes it, but by no later refresh.
//! - Another string than the program's is assumed to be AWS's spelling of it.

use std::collections::HashSet;

use metadata::view::Property;
use value::equality::equal_ignoring_secrets;
use value::{Map, PropertyPath, Value};

use super::last_write::is_another_value;
use super::stored::StoredState;
use super::{expected, is_empty};
use crate::compare::pairing::{By, Fallback, Pairs};
use crate::compare::{hints, is_default, matching, satisfies};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};
use crate::model::resource_type::ResourceType;

/// Property paths whose change AWS does not show.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Unapplied {
    /// Added or changed inputs that AWS lacks or returns with another value.
    pub(crate) ineffective: Vec<String>,
    /// Written inputs that a refresh accepts anyway: absent ones, which AWS may never return, and immutable ones.
    pub(crate) unconfirmed: Vec<String>,
    /// Removed inputs that AWS still returns, with the value if it is a scalar and not secret.
    pub(crate) retained: Vec<(String, Option<String>)>,
}

/// One path around a write.
#[derive(Clone, Copy)]
struct Versions<'a> {
    old: Option<&'a Value>,
    new: Option<&'a Value>,
    /// The input that a refresh would store.
    applied: Option<&'a Value>,
    live: Option<&'a Value>,
}

impl Unapplied {
    /// Compares the state after a create with its inputs.
    pub(crate) fn of_create(state: &StoredState, resource_type: ResourceType) -> Self {
        let object = Object::of(resource_type);
        let mut unapplied = Self::of_update(&Map::new(), state, object);
        let (Some(inputs), live) = (state.inputs(), state.outputs()) else { return unapplied };
        let absent = expected::after_create(inputs, live, object);
        for (name, input) in inputs {
            let place = object.member(name).1;
            let differs = |actual: &Value| is_another_value(resource_type, input.unsecret(), actual.unsecret(), place);
            if absent.contains_key(name) || (place.is_immutable() && live.get(name).is_some_and(differs)) {
                unapplied.unconfirmed.push(name.clone());
            }
        }
        unapplied
    }

    /// Compares the state after an update with the inputs that were applied before it.
    pub(crate) fn of_update(olds: &Map, state: &StoredState, object: Object) -> Self {
        let mut unapplied = Self::default();
        let (Some(news), live) = (state.inputs(), state.outputs()) else { return unapplied };
        // Fast path: most reads repeat the inputs.
        let is_repeated = news.iter().all(|(name, input)| live.get(name) == Some(input));
        let applied = if is_repeated { None } else { Some(state.applied(live)) };
        let listed = state.listed(olds, live);
        let maps = [olds, news, applied.as_ref().unwrap_or(news), &listed];
        unapplied.members(maps, Shape::Declared(object), &PropertyPath::new());
        unapplied
    }

    /// Whether no input is ineffective or retained. Unconfirmed ones do not count.
    pub(crate) fn is_empty(&self) -> bool {
        self.ineffective.is_empty() && self.retained.is_empty()
    }

    fn members(&mut self, maps: [&Map; 4], shape: Shape, path: &PropertyPath) {
        let [olds, news, ..] = maps;
        for name in news.keys().chain(olds.keys().filter(|name| !news.contains_key(*name))) {
            let Some(place) = shape.part(name) else { continue };
            let property = if let Shape::Declared(object) = shape { object.member(name).0 } else { None };
            let [old, new, applied, live] = maps.map(|members| present(members.get(name)));
            self.value(Versions { old, new, applied, live }, place, property, &path.join(name.as_str()));
        }
    }

    fn value(&mut self, versions: Versions<'_>, place: Place, property: Option<Property>, path: &PropertyPath) {
        let Versions { old, new, applied, live } = versions;
        let is_unchanged = old.zip(new).is_some_and(|(old, new)| equal_ignoring_secrets(old, new));
        if is_unchanged || place.is_write_only() || place.marks.covered(Mark::ReadOnly) {
            return;
        }

        // The keys of a secret object stay out of messages, because it does not match these patterns.
        if let (Some(input @ Value::Object(_)), Some(Value::Object(_))) = (new.or(old), live)
            && let shape @ Shape::Declared(_) = place.shape(input)
            && !old.is_some_and(Value::is_secret)
        {
            let none = Map::new();
            let maps = [old, new, applied, live].map(|value| value.and_then(|value| value.unsecret().as_object()));
            return self.members(maps.map(|members| members.unwrap_or(&none)), shape, path);
        }

        self.retained_in_elements(versions, place, path);
        if let Some((new, applied)) = new.zip(applied)
            && is_sent_part_applied((old, new), applied, place)
        {
            return;
        }

        match (old, new, live) {
            (_, Some(new), _) if applied.is_none_or(|applied| !equal_ignoring_secrets(applied, new)) => {
                self.ineffective.push(path.to_string());
            }
            (Some(_), Some(new), None) if expected::is_expected(new, place, property) => {
                self.unconfirmed.push(path.to_string());
            }
            (Some(old), None, Some(live)) if is_retained(old, live, place, property) => {
                let is_printable = !old.contains_secret() && !live.contains_secret();
                self.retained.push((path.to_string(), hints::as_text(live).filter(|_| is_printable).map(Into::into)));
            }
            _ => {}
        }
    }

    /// Finds the retained values in the edited elements of a list. A position alone does not identify an element.
    fn retained_in_elements(&mut self, versions: Versions<'_>, place: Place, path: &PropertyPath) {
        let (Some(Value::Array(olds)), Some(list @ Value::Array(news)), Some(Value::Array(live))) =
            (versions.old, versions.new, versions.live)
        else {
            return;
        };
        let Shape::Items(element) = place.shape(list) else { return };
        if news == live || place.holds_tags() {
            return;
        }

        let unchanged: HashSet<_> = olds.iter().map(matching::hash).collect();
        let [new_to_old, new_to_live] =
            [olds, live].map(|other| Pairs::of(news, other, element, By::UniqueString(Fallback::None)));
        for (index, new) in news.iter().enumerate().filter(|(_, new)| !unchanged.contains(&matching::hash(new))) {
            let (old @ Some(_), live @ Some(_)) = (new_to_old.second_of(index), new_to_live.second_of(index)) else {
                continue;
            };
            let versions = Versions { old, new: Some(new), applied: Some(new), live };
            let mut found = Self::default();
            found.value(versions, element, None, &path.join(index));
            self.retained.append(&mut found.retained);
        }
    }
}

/// Whether a map or list differs from the program's only in entries that the write did not change.
fn is_sent_part_applied((old, new): (Option<&Value>, &Value), applied: &Value, place: Place) -> bool {
    let (old, new, applied) = (old.map(Value::unsecret), new.unsecret(), applied.unsecret());
    match (new, applied, place.shape(new)) {
        _ if equal_ignoring_secrets(new, applied) || place.may_hold_policy() => false,
        (Value::Object(news), Value::Object(actual), shape) => {
            let olds = old.and_then(Value::as_object);
            news.keys().chain(olds.into_iter().flat_map(Map::keys)).all(|key| {
                let [old, new, actual] = [olds, Some(news), Some(actual)].map(|side| present(side?.get(key)));
                let is_equal = |other: Option<&Value>| match new.zip(other) {
                    Some((new, other)) => equal_ignoring_secrets(new, other),
                    None => new.or(other).is_none(),
                };
                let parts = new.zip(actual).zip(shape.part(key));
                is_equal(old)
                    || is_equal(actual)
                    || parts.is_some_and(|((new, actual), place)| is_sent_part_applied((old, new), actual, place))
            })
        }
        (Value::Array(news), Value::Array(actual), Shape::Items(element)) => {
            let olds = old.and_then(Value::as_array).unwrap_or_default();
            let new_to_actual = Pairs::of(news, actual, element, By::Alignment);
            let kept: HashSet<_> = news.iter().map(matching::hash).collect();
            let dropped: Vec<_> = olds.iter().filter(|old| !kept.contains(&matching::hash(old))).cloned().collect();
            let dropped_to_actual = Pairs::of(&dropped, actual, element, By::Content);

            let is_applied = |(new, actual): (&Value, Option<&Value>)| {
                actual
                    .is_some_and(|it| equal_ignoring_secrets(new, it) || is_sent_part_applied((None, new), it, element))
            };
            new_to_actual.iter().all(is_applied)
                && new_to_actual.unpaired_seconds().into_iter().all(|at| dropped_to_actual.first_of(at).is_none())
                && (place.is_set() || !new_to_actual.is_reordered())
        }
        _ => false,
    }
}

/// Whether a removed input is still in effect, other than by being the default.
fn is_retained(old: &Value, live: &Value, place: Place, property: Option<Property>) -> bool {
    !is_empty(old.unsecret())
        && !is_default(old, place, property)
        && !is_empty(live.unsecret())
        && satisfies(old, live, place)
}
