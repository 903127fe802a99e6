//! Finds the parts of a successful write that had no effect.
//!
//! Handlers report SUCCESS for requests that they ignore in part. Adding `objectLockEnabled` to a bucket changes nothing,
//! and removing `maxSessionDuration` from a role keeps its value. Only the read after the write shows that.
//!
//! A new input is not compared with that read, which may have AWS's form of it, but with `applied`: the input that a
//! refresh would store. For example, an update and its read give:
//!
//! | property | `old` | `new` | `after` | `applied` | finding |
//! |---|---|---|---|---|---|
//! | `retention` | 7 | 30 | 7 | 7 | ineffective |
//! | `period` | `30 minutes` | `60 minutes` | `1 hour` | `60 minutes` | none: it is AWS's form |
//! | `description` | `a` | `b` | absent | `b` | unconfirmed: AWS may never return it |
//! | `maxSessionDuration` | 7200 | absent | 7200 | absent | retained |
//! | `limits`, a map | `{a: 1}` | `{a: 1, b: 2}` | `{a: 9, b: 2}` | `{a: 9, b: 2}` | none: `a` is drift, and was not edited |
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
use crate::compare::{hints, is_default, is_equal, matching, satisfies};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, items, present};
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

/// The resource, or one value of it, around a write.
#[derive(Clone, Copy)]
struct Versions<T> {
    old: T,
    new: T,
    /// The input that a refresh would store.
    applied: T,
    /// The read after the write.
    after: T,
}

impl Unapplied {
    /// Compares the state after a create with its inputs.
    pub(crate) fn of_create(state: &StoredState, resource_type: ResourceType) -> Self {
        let object = Object::of(resource_type);
        let mut unapplied = Self::of_update(&Map::new(), state, object);
        let (Some(inputs), after) = (state.inputs(), state.outputs()) else { return unapplied };
        let absent = expected::after_create(inputs, after, object);
        for (name, input) in inputs {
            let place = object.member(name).1;
            let differs = |actual: &Value| is_another_value(resource_type, input.unsecret(), actual.unsecret(), place);
            if absent.contains_key(name) || (place.is_immutable() && after.get(name).is_some_and(differs)) {
                unapplied.unconfirmed.push(name.clone());
            }
        }
        unapplied
    }

    /// Compares the state after an update with the inputs that were applied before it.
    pub(crate) fn of_update(olds: &Map, state: &StoredState, object: Object) -> Self {
        let mut unapplied = Self::default();
        let (Some(news), after) = (state.inputs(), state.outputs()) else { return unapplied };
        // Fast path: most reads repeat the inputs.
        let is_repeated = news.iter().all(|(name, input)| after.get(name) == Some(input));
        let applied = if is_repeated { None } else { Some(state.applied(after)) };
        let listed = state.listed(olds, after);
        let versions = Versions { old: olds, new: news, applied: applied.as_ref().unwrap_or(news), after: &*listed };
        unapplied.members(versions, Shape::Declared(object), &PropertyPath::new());
        unapplied
    }

    /// Whether no input is ineffective or retained. Unconfirmed ones do not count.
    pub(crate) fn is_empty(&self) -> bool {
        self.ineffective.is_empty() && self.retained.is_empty()
    }

    fn members(&mut self, versions: Versions<&Map>, shape: Shape, path: &PropertyPath) {
        let Versions { old, new, .. } = versions;
        for name in new.keys().chain(old.keys().filter(|name| !new.contains_key(*name))) {
            let Some(place) = shape.part(name) else { continue };
            let property = if let Shape::Declared(object) = shape { object.member(name).0 } else { None };
            self.value(versions.map(|members| present(members.get(name))), place, property, &path.join(name.as_str()));
        }
    }

    fn value(
        &mut self,
        versions: Versions<Option<&Value>>,
        place: Place,
        property: Option<Property>,
        path: &PropertyPath,
    ) {
        let Versions { old, new, applied, after } = versions;
        if is_equal(old, new) || place.is_write_only() || place.marks.covered(Mark::ReadOnly) {
            return;
        }

        if let Some(shape) = versions.shape_to_judge_by_property(place) {
            let none = Map::new();
            let objects = versions.map(|value| value.and_then(|value| value.unsecret().as_object()).unwrap_or(&none));
            return self.members(objects, shape, path);
        }

        self.find_retained_in_elements(versions, place, path);
        match (old, new, after) {
            (_, Some(new), _) if !applied.is_some_and(|applied| shows_edit(old, new, applied, place)) => {
                self.ineffective.push(path.to_string());
            }
            (Some(_), Some(input), None) if is_equal(new, applied) && expected::is_expected(input, place, property) => {
                self.unconfirmed.push(path.to_string());
            }
            (Some(old), None, Some(after)) if is_retained(old, after, place, property) => {
                let is_printable = !old.contains_secret() && !after.contains_secret();
                self.retained.push((path.to_string(), hints::as_text(after).filter(|_| is_printable).map(Into::into)));
            }
            _ => {}
        }
    }

    /// Searches the edited elements of a list. A position alone does not identify an element.
    fn find_retained_in_elements(&mut self, versions: Versions<Option<&Value>>, place: Place, path: &PropertyPath) {
        let (Some(Value::Array(olds)), Some(list @ Value::Array(news)), Some(Value::Array(afters))) =
            (versions.old, versions.new, versions.after)
        else {
            return;
        };
        let Shape::Items(element) = place.shape(list) else { return };
        if news == afters || place.holds_tags() {
            return;
        }

        let unchanged: HashSet<_> = olds.iter().map(matching::hash).collect();
        let [new_to_old, new_to_after] =
            [olds, afters].map(|other| Pairs::of(news, other, element, By::UniqueString(Fallback::None)));
        for (index, new) in news.iter().enumerate().filter(|(_, new)| !unchanged.contains(&matching::hash(new))) {
            let (Some(old), Some(after)) = (new_to_old.second_of(index), new_to_after.second_of(index)) else {
                continue;
            };
            // The caller judges the list's additions and changes as a whole, so only removals count here.
            let mut found = Self::default();
            found.value(Versions { old, new, applied: new, after }.map(Some), element, None, &path.join(index));
            self.retained.append(&mut found.retained);
        }
    }
}

impl<T> Versions<T> {
    fn map<U>(self, part: impl FnMut(T) -> U) -> Versions<U> {
        let [old, new, applied, after] = [self.old, self.new, self.applied, self.after].map(part);
        Versions { old, new, applied, after }
    }
}

impl Versions<Option<&Value>> {
    /// The shape of a declared object that the read has too. A secret one is judged whole, so that no message has its keys.
    fn shape_to_judge_by_property(self, place: Place) -> Option<Shape> {
        let (Some(input @ Value::Object(_)), Some(Value::Object(_))) = (self.new.or(self.old), self.after) else {
            return None;
        };
        let shape = place.shape(input);
        (matches!(shape, Shape::Declared(_)) && !self.old.is_some_and(Value::is_secret)).then_some(shape)
    }
}

/// Whether `applied` has all that the edit from `old` to `new` changes. A map or list may differ in its other entries.
fn shows_edit(old: Option<&Value>, new: &Value, applied: &Value, place: Place) -> bool {
    let (old, new, applied) = (old.map(Value::unsecret), new.unsecret(), applied.unsecret());
    match (new, applied, place.shape(new)) {
        _ if equal_ignoring_secrets(new, applied) => true,
        _ if place.may_hold_policy() => false,
        (Value::Object(new), Value::Object(applied), shape) => {
            shows_edited_entries(old.and_then(Value::as_object), new, applied, shape)
        }
        (Value::Array(new), Value::Array(applied), Shape::Items(element)) => {
            let new_to_applied = Pairs::of(new, applied, element, By::Alignment);
            new_to_applied.iter().all(|(new, applied)| applied.is_some_and(|it| shows_edit(None, new, it, element)))
                && (place.is_set() || !new_to_applied.is_reordered())
                && !keeps_dropped_element([items(old), new, applied], &new_to_applied, element)
        }
        _ => false,
    }
}

/// Whether `applied` shows the edit of each entry that is added, changed or removed.
fn shows_edited_entries(old: Option<&Map>, new: &Map, applied: &Map, shape: Shape) -> bool {
    new.keys().chain(old.into_iter().flat_map(Map::keys)).all(|key| {
        let [old, new, applied] = [old, Some(new), Some(applied)].map(|side| present(side?.get(key)));
        match (new, applied, shape.part(key)) {
            _ if is_equal(new, old) => true,
            (Some(new), Some(applied), Some(place)) => shows_edit(old, new, applied, place),
            _ => is_equal(new, applied),
        }
    })
}

/// Whether an element of `applied` that is none of the new ones is one that the edit has removed or changed.
fn keeps_dropped_element([old, new, applied]: [&[Value]; 3], new_to_applied: &Pairs<'_>, element: Place) -> bool {
    let kept: HashSet<_> = new.iter().map(matching::hash).collect();
    let dropped: Vec<_> = old.iter().filter(|old| !kept.contains(&matching::hash(old))).cloned().collect();
    let dropped_to_applied = Pairs::of(&dropped, applied, element, By::Content);
    new_to_applied.unpaired_seconds().into_iter().any(|at| dropped_to_applied.first_of(at).is_some())
}

/// Whether a removed input is still in effect, other than by being the default.
fn is_retained(old: &Value, after: &Value, place: Place, property: Option<Property>) -> bool {
    !is_empty(old.unsecret())
        && !is_default(old, place, property)
        && !is_empty(after.unsecret())
        && satisfies(old, after, place)
}
