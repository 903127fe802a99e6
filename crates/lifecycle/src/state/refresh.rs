//! Updates stored inputs from the live model during a refresh.
//!
//! Declared objects gain no properties, unless they have switched to another alternative. Lists and free-form maps are owned as a
//! whole, so entries added outside Pulumi appear as drift. The caller removes the foreign entries of shared lists first.
//! An equivalent live value leaves the input's format and order
//! unchanged.
//!
//! A read is not the inputs: it adds defaults and omits values that AWS never returns. An absent property is therefore
//! drift only if an earlier read had it or should have had it. For example, take the inputs `{size: 1, key: k}` and the
//! read `{size: 2, arn: x}`. The result is `{size: 2}` if AWS is known to return `key`, and `{size: 2, key: k}` if not.
//!
//! Two additions are not reported, and show only in the outputs: the keys that a map other than tags already had when
//! the program first set it, if AWS keeps them, and a null property that someone adds to a JSON document.

use metadata::model::EqualityHint;
use metadata::view::{Property, Type};
use value::{Map, Value};

use super::import::{is_placeholder, project_value, stand_in};
use super::inferred_secrets::mark_beside;
use super::owned;
use super::secrets::mark_value;
use super::{is_empty, write_only};
use crate::compare::input_context::{At, InputPath};
use crate::compare::pairing::{By, Fallback, Pairs, has_another_key};
use crate::compare::transforms::{Constants, Transforms};
use crate::compare::{Comparison, Hidden, arn, choices, is_default};
use crate::model::marks::{Mark, Rule};
use crate::model::place::{Object, Place, Shape, present};
use crate::model::resource_type::ResourceType;
use crate::model::union;

/// The observed values at a path. They may contain unmarked secrets and must not be printed.
#[derive(Clone, Copy)]
struct Observed<'a> {
    live: Option<&'a Value>,
    /// The value that an earlier read had or should have had.
    returned: Option<&'a Value>,
}

/// Refreshed inputs.
#[derive(Debug)]
pub struct Refreshed {
    /// The inputs to record.
    pub inputs: Map,
    /// Property transforms that failed to parse.
    pub(crate) unreadable: Vec<Rule>,
    /// Whether the budget for property transforms was exhausted.
    pub(crate) rules_ended: bool,
}

/// Refreshes `inputs` from `live`, which must have its secret marks. `returned` holds the values that earlier reads had or should have had.
pub fn refresh(resource_type: impl Into<ResourceType>, inputs: &Map, live: &Map, returned: &Map) -> Refreshed {
    let resource_type = resource_type.into();
    let observed = |name: &str| Observed { live: present(live.get(name)), returned: present(returned.get(name)) };
    // Inputs do not change in a refresh, so constant results cannot hide a change.
    let transforms = Transforms::of(resource_type, inputs, Constants::Allowed);
    let refreshed = members(inputs, Object::of(resource_type), InputPath::root(&transforms), observed);
    Refreshed { inputs: refreshed, unreadable: transforms.unreadable(), rules_ended: transforms.is_budget_exhausted() }
}

/// Refreshes one value inside the inputs. Returns `None` if it was removed in AWS.
pub(crate) fn part(
    input: &Value,
    live: Option<&Value>,
    returned: Option<&Value>,
    place: Place,
    at: InputPath<'_>,
) -> Option<Value> {
    value(input, Observed { live, returned }, place, None, at)
}

fn members<'a>(inputs: &Map, object: Object, at: InputPath<'_>, observed: impl Fn(&str) -> Observed<'a>) -> Map {
    let mut refreshed = Map::new();
    for (name, input) in inputs {
        let (property, place) = object.member(name);
        if let Some(value) = value(input, observed(name), place, property, at.key(name)) {
            refreshed.insert(name.clone(), value);
        }
    }
    refreshed
}

/// Returns the refreshed value, or `None` if the input is null or was removed in AWS.
fn value(
    input: &Value,
    observed: Observed<'_>,
    place: Place,
    property: Option<Property>,
    at: InputPath<'_>,
) -> Option<Value> {
    if input.is_null() {
        return None;
    }
    // A read-only property that the program sets keeps the program's value.
    if place.marks.covered(Mark::ReadOnly) {
        return Some(input.clone());
    }
    let Some(live) = observed.live else { return absent(input, observed, place, property, at) };
    if place.is_opaque_document(input) && live.unsecret().as_object().is_some() {
        return Some(input.clone());
    }
    if Comparison::live(Hidden::Assumed).matches_at(input, live, place, At::live(at))
        && !observed.returned.is_some_and(|returned| has_lost_key_alias(input, returned, live, place))
    {
        return Some(input.clone());
    }
    // The service may still hold a former input that was secret.
    if input.is_secret() || (live.is_secret() && !input.contains_secret()) {
        // Unwrap the outer secret to preserve the inner marks.
        return differing(input.unsecret(), live, observed.returned.map(Value::unsecret), place, at).map(Value::secret);
    }
    let mut refreshed = differing(input, live, observed.returned.map(Value::unsecret), place, at)?;
    // The read is marked as a whole, because any part of it may be the input's secret.
    if live.is_secret() {
        mark_beside(input, &mut refreshed, place);
    }
    Some(refreshed)
}

/// Whether AWS has returned a KMS alias in `input` as it was written, and no longer does. The comparison takes any key
/// for an alias, because some services resolve it, but this service does not.
pub(super) fn has_lost_key_alias(input: &Value, returned: &Value, live: &Value, place: Place) -> bool {
    let (input, returned, live) = (input.unsecret(), returned.unsecret(), live.unsecret());
    if place.is_immutable() || returned == live || !input.any(&|part| part.as_str().is_some_and(arn::is_key_alias)) {
        return false;
    }

    let is_lost = |input, returned: Option<&Value>, live: Option<&Value>, place| {
        returned.zip(live).is_some_and(|(returned, live)| has_lost_key_alias(input, returned, live, place))
    };
    match (input, place.shape(input)) {
        (Value::Object(members), shape) => members.iter().any(|(name, member)| {
            shape.part(name).is_some_and(|place| is_lost(member, returned.get(name), live.get(name), place))
        }),
        (Value::Array(items), Shape::Items(element)) => {
            let [returned, live] = [returned, live]
                .map(|read| Pairs::of(items, read.as_array().unwrap_or_default(), element, By::Alignment));
            items
                .iter()
                .enumerate()
                .any(|(at, item)| is_lost(item, returned.second_of(at), live.second_of(at), element))
        }
        _ => {
            input == returned && (place.marks.hint() == Some(EqualityHint::ArnOrId) || place.marks.rewrite().is_some())
        }
    }
}

fn absent(
    input: &Value,
    observed: Observed<'_>,
    place: Place,
    property: Option<Property>,
    at: InputPath<'_>,
) -> Option<Value> {
    let plain = input.unsecret();
    // The absence of a value that was never returned is not drift.
    let never_seen = observed.returned.is_none();
    if place.is_write_only() || is_empty(plain) || never_seen || is_default(input, place, property) {
        return Some(input.clone());
    }
    // AWS may omit an object that contains only write-only values.
    if place.marks.below(Mark::WriteOnly)
        && let (Value::Object(inner), Shape::Declared(object)) = (plain, place.shape(plain))
    {
        let returned = observed.returned.map(Value::unsecret);
        let remaining = members(inner, object, at, |name| Observed {
            live: None,
            returned: returned.and_then(|returned| present(returned.get(name))),
        });
        let is_unchanged = remaining.len() == inner.values().filter(|member| !member.is_null()).count();
        return (is_unchanged && !remaining.is_empty()).then(|| input.clone());
    }
    None
}

/// Refreshes an unwrapped input that differs from the live value.
fn differing(input: &Value, live: &Value, returned: Option<&Value>, place: Place, at: InputPath<'_>) -> Option<Value> {
    let live = live.unsecret();
    if let Type::Union(arms) = place.ty
        && union::exclude_each_other(arms, input, live)
    {
        // The union was switched to another arm outside Pulumi.
        return replaced(input, live, place);
    }

    Some(match (input, live, place.shape(input)) {
        (Value::Object(inner), Value::Object(actual), Shape::Declared(object)) => {
            // No update can swap a create-only property, so the inputs must not take only half of that change.
            let is_partly_fixed =
                || !place.is_immutable() && [input, live].iter().any(|it| place.touches(it, Mark::CreateOnly));
            if is_swapped(inner, actual, returned, object) && !is_partly_fixed() {
                return replaced(input, live, place);
            }

            let refreshed = members(inner, object, at, |name| Observed {
                live: present(actual.get(name)),
                returned: returned.and_then(|returned| present(returned.get(name))),
            });
            Value::Object(refreshed)
        }
        (Value::Object(inner), Value::Object(actual), Shape::Entries(entries)) => {
            let visible = |key: &str| place.shows(key);
            let mut refreshed = Map::new();
            for (key, member) in actual.iter().filter(|(key, member)| visible(key) && !member.is_null()) {
                let place = entries.entry(key);
                let member = match present(inner.get(key)) {
                    Some(own) => {
                        let returned = returned.and_then(|returned| present(returned.get(key)));
                        value(own, Observed { live: Some(member), returned }, place, None, at.key(key))
                    }
                    None => project_value(member, place),
                };
                if let Some(member) = member {
                    refreshed.insert(key.clone(), member);
                }
            }

            for (key, own) in inner.iter().filter(|(key, _)| !actual.contains_key(*key)) {
                // AWS may never have returned a null.
                let never_seen =
                    own.unsecret().is_null() && returned.is_none_or(|returned| returned.get(key).is_none());
                if entries.entry(key).is_write_only() || (never_seen && entries.admits_null()) {
                    refreshed.insert(key.clone(), own.clone());
                }
            }

            // A null counts only under a key that the program wrote.
            for (key, own) in inner.iter().filter(|(key, _)| entries.get(actual, key).is_some_and(Value::is_null)) {
                refreshed.insert(key.clone(), if own.unsecret().is_null() { own.clone() } else { Value::Null });
            }
            Value::Object(refreshed)
        }
        (Value::Array(items), Value::Array(actual), Shape::Items(element)) => {
            list(items, actual, returned.and_then(Value::as_array).unwrap_or_default(), place, element, at)
        }
        _ => return replaced(input, live, place),
    })
}

/// Whether someone has exchanged the only property of `input` for the only one of `live`.
fn is_swapped(input: &Map, live: &Map, returned: Option<&Value>, object: Object) -> bool {
    let Some((own, returned)) = choices::displaced(input, live, object).zip(returned) else { return false };
    let was_returned = |name: &str| present(returned.get(name)).is_some();

    // A property that stood beside a scalar is independent of it. An object gets no such benefit of the doubt, because
    // `returned` also has both if an update has followed the swap.
    let is_object = input.get(own).is_some_and(|value| value.unsecret().as_object().is_some());
    was_returned(own) && (is_object || !live.keys().any(|name| name != own && was_returned(name)))
}

/// Replaces an input as a whole with the live value.
fn replaced(input: &Value, live: &Value, place: Place) -> Option<Value> {
    // A write-only value that AWS does return is refreshed like any other.
    let mut actual = if place.is_write_only() { live.clone() } else { project_value(live, place)? };
    mark_value(input, &mut actual, place);
    Some(actual)
}

/// Refreshes a list. An unordered list keeps the order of the inputs.
fn list(
    items: &[Value],
    actual: &[Value],
    returned: &[Value],
    place: Place,
    element: Place,
    at: InputPath<'_>,
) -> Value {
    let mut actual = owned(actual, place);
    actual.retain(|item| !is_placeholder(item, element) || items.contains(item));
    let pair = |read| Pairs::of(items, read, (element, at), By::UniqueString(Fallback::Position));
    // The two reads are equal unless something has drifted.
    let input_to_earlier = (returned != actual).then(|| pair(returned));
    let input_to_live = pair(&actual);
    let input_to_returned = input_to_earlier.as_ref().unwrap_or(&input_to_live);

    let mut order: Vec<usize> = (0..actual.len()).collect();
    if place.is_set() {
        // Elements added outside Pulumi go last.
        order.sort_by_key(|index| (input_to_live.first_index(*index).unwrap_or(usize::MAX), *index));
    }

    let refreshed = order.into_iter().map(|index| {
        let refreshed = match input_to_live.first_index(index).filter(|own| !items[*own].is_null()) {
            Some(own) => {
                let observed = Observed { live: Some(&actual[index]), returned: input_to_returned.second_of(own) };
                let mut refreshed = value(&items[own], observed, element, None, at.index(own));
                // Under `ignoreChanges`, an update would send the write-only values to this other element.
                if let Some(other) = refreshed.as_mut().filter(|refreshed| has_another_key(&items[own], refreshed)) {
                    write_only::remove_updatable(other, element);
                }
                refreshed
            }
            None => project_value(&actual[index], element),
        };
        refreshed.unwrap_or_else(|| stand_in(&actual[index]))
    });
    refreshed.collect()
}
