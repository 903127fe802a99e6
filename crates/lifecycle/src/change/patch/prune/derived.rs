//! Properties that a read returns because of another property, and that must not be sent back.
//!
//! | kind | example | omitted |
//! |---|---|---|
//! | another encoding | `SearchStringBase64` beside `SearchString` | from every update and from imported inputs |
//! | another reference | `LaunchTemplateName` beside `LaunchTemplateId` | from a nested object whose reference changes |
//! | another shape | `ForwardConfig` beside `TargetGroupArn` | from a list that is sent |
//! | a dependent default | `HostPort` beside `ContainerPort` | from a list element in which its source changes |

use metadata::view::{Property, Type};
use value::{Map, Value};

use crate::change::patch::document::Patch;
use crate::change::patch::live::{LiveObject, LiveValue};
use crate::change::patch::merge::{Draft, Merge};
use crate::compare::encodings::{has_encoded_property, is_redundant_encoding};
use crate::compare::pairing::{By, Pairs};
use crate::compare::{arn, satisfies};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, present};

/// Endings of properties that refer to the same thing when the rest of their names is equal. The first match counts.
const REFERENCE_SUFFIXES: [&str; 4] = ["OwnerId", "Id", "Name", "Arn"];
/// Endings of properties that decide which other properties are valid.
const SELECTOR_SUFFIXES: [&str; 4] = ["Type", "Mode", "Protocol", "Field"];

/// A property with its live value.
#[derive(Clone, Copy)]
struct LiveProperty<'a> {
    property: Property,
    value: &'a Value,
}

/// Whether a live property of a list element, which the program does not give, is derived from one that it gives.
/// If a selector changes, every removable property counts as derived.
pub(crate) fn is_derived(object: Object, added: Property, given: &Map, live: &Map) -> bool {
    let Some(value) = live.get(added.name()) else { return false };
    if !is_removable(object.place(added)) {
        return false;
    }
    if is_redundant_encoding(added.name(), given, live) {
        return true;
    }

    sources(object, given).any(|(source, desired)| {
        let actual = live.get(source.name());
        if is_another_shape(source, actual.unwrap_or(desired), value) {
            return true;
        }

        // A reference or default is stale only once its source changes.
        if !changes(object.place(source), desired, actual) {
            return false;
        }
        if refer_to_one_thing(source, added) {
            return true;
        }
        let Some(actual) = actual else { return false };
        is_selector(source)
            || repeats(LiveProperty { property: source, value: actual }, LiveProperty { property: added, value })
    })
}

/// The declared properties that the program sets, with their values.
fn sources(object: Object, given: &Map) -> impl Iterator<Item = (Property, &Value)> {
    given.iter().filter_map(move |(name, value)| object.properties.get(name).zip(present(Some(value.unsecret()))))
}

fn is_removable(place: Place) -> bool {
    ![Mark::CreateOnly, Mark::ReadOnly].into_iter().any(|mark| place.marks.covered(mark) || place.marks.below(mark))
}

fn changes(place: Place, desired: &Value, actual: Option<&Value>) -> bool {
    actual.is_none_or(|actual| !satisfies(desired, actual, place))
}

fn is_selector(property: Property) -> bool {
    SELECTOR_SUFFIXES.iter().any(|suffix| property.cfn_name().ends_with(suffix))
}

fn refer_to_one_thing(one: Property, other: Property) -> bool {
    let stem = |property: Property| REFERENCE_SUFFIXES.iter().find_map(|end| property.cfn_name().strip_suffix(end));
    stem(one).is_some_and(|found| stem(other) == Some(found))
}

/// Whether one value wraps the other, which is an ARN or a list.
fn is_another_shape(source: Property, one: &Value, other: &Value) -> bool {
    let wraps = |outer: &Value, inner: &Value| {
        let is_distinctive =
            inner.as_str().is_some_and(arn::is_arn) || inner.as_array().is_some_and(|items| !items.is_empty());
        is_distinctive && outer.as_object().is_some() && outer.any(&|part| part == inner)
    };
    // A required property has no alternative.
    !source.required() && (wraps(one, other) || wraps(other, one))
}

/// Whether the added value repeats the source's. Numbers coincide easily, so their names must end in the same word.
fn repeats(source: LiveProperty<'_>, added: LiveProperty<'_>) -> bool {
    let last_word = |property: Property| property.cfn_name().rsplit(char::is_uppercase).next();
    match source.value {
        Value::String(text) if !text.is_empty() && !matches!(source.property.ty(), Type::Enum(_)) => {
            added.value.any(&|part| part.as_str().is_some_and(|part| part == text || arn::same_resource(part, text)))
        }
        Value::Number(_) => source.value == added.value && last_word(source.property) == last_word(added.property),
        _ => false,
    }
}

/// Removes the other encodings and stale references that the operations so far leave in the model.
pub(crate) fn remove(merge: &Merge<'_>, draft: &mut Draft) {
    members(&mut draft.patch, merge.object(), merge.new, merge.unmasked.root());
}

fn members(patch: &mut Patch, object: Object, given: &Map, actual: LiveObject<'_>) {
    let is_nested = !patch.is_at_root();
    let written: Vec<Property> = is_nested
        .then(|| sources(object, given))
        .into_iter()
        .flatten()
        .map(|(source, _)| source)
        .filter(|source| !object.place(*source).is_write_only())
        .filter(|source| patch.at(source.cfn_name(), |patch| patch.is_set()))
        .collect();

    let may_change = |(name, live): &(&String, &Value)| {
        !written.is_empty()
            || matches!(live, Value::Object(_) | Value::Array(_))
            || is_redundant_encoding(name, given, actual.live)
    };
    for property in actual.live.iter().filter(may_change).filter_map(|(name, _)| object.properties.get(name)) {
        let name = property.name();
        let place = object.place(property);
        let Some(found) = actual.get(property.cfn_name(), name) else { continue };
        let is_stale = !given.contains_key(name) && written.iter().any(|source| refer_to_one_thing(*source, property));
        let is_derived = is_stale || is_redundant_encoding(name, given, actual.live);
        patch.at(property.cfn_name(), |patch| {
            if patch.is_set() || patch.is_removed() {
                return;
            }
            if is_derived && is_removable(place) {
                patch.remove();
            } else {
                descend(patch, place, given.get(name), found);
            }
        });
    }
}

/// Continues in a nested object, or in the elements of a list that has an encoded property.
fn descend(patch: &mut Patch, place: Place, given: Option<&Value>, found: LiveValue<'_>) {
    let LiveValue { model, live } = found;
    let given = given.map(Value::unsecret);
    match (place.shape(live), LiveObject::object(Some(found)), model.as_array().zip(live.as_array())) {
        (Shape::Declared(object), Some(actual), _) => {
            members(patch, object, given.and_then(Value::as_object).unwrap_or(&Map::new()), actual);
        }
        (Shape::Items(element), _, Some((models, items))) if live.any(&has_encoded_property) => {
            let given = given.and_then(Value::as_array).unwrap_or_default();
            let pairs = Pairs::of(given, items, element, By::Index);
            for (index, (model, live)) in models.iter().zip(items).enumerate() {
                let found = LiveValue { model, live };
                patch.at(&index.to_string(), |patch| descend(patch, element, pairs.first_of(index), found));
            }
        }
        _ => {}
    }
}
