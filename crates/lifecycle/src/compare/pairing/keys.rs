//! The values that tell the elements of a list apart: keys, identifiers and create-only values.

use metadata::view::{Property, Type};
use value::Value;
use value::equality::equal_ignoring_secrets;

use crate::compare::{Comparison, Hidden, Tolerance};
use crate::model::marks::Mark;
use crate::model::place::{Place, Shape, present};

/// Properties that identify an element, in order of preference.
pub(super) const KEYS: [&str; 7] = ["pathPattern", "key", "Key", "id", "name", "arn", "type"];

/// [`KEYS`] without `type`, which may only be a setting.
pub(super) const SURE_KEYS: &[&str] = KEYS.as_slice().split_at(KEYS.len() - 1).0;

/// Suffixes of properties that may identify an element, such as `indexName`.
const KEY_SUFFIXES: [&str; 6] = ["name", "identifier", "id", "arn", "key", "region"];

/// Suffixes of optional properties that tell elements apart. An optional key may be a credential, so it is not listed.
const OPTIONAL_KEY_SUFFIXES: [&str; 6] = ["name", "identifier", "id", "arn", "region", "cidr"];

/// The comparison that recognizes an element. A guess hides nothing here, because callers then compare the partners.
pub(super) fn identity() -> Comparison {
    Comparison::live(Hidden::Assumed).tolerating(Tolerance::GUESSES)
}

/// Whether the first key that both elements have differs in more than its case.
pub(crate) fn has_another_key(one: &Value, other: &Value) -> bool {
    let keys = SURE_KEYS.iter().find_map(|name| string_at(one, name).zip(string_at(other, name)));
    keys.is_some_and(|(one, other)| !one.eq_ignore_ascii_case(other))
}

/// The value that tells an element from the others, if it has one. A `type` may only be a setting.
pub(crate) fn identifier_of(item: &Value, element: Place) -> Option<&Value> {
    let mut names = key_properties(item, element).filter(|name| *name != "type");
    names.find_map(|name| item.unsecret().get(name).filter(|key| key.unsecret().as_str().is_some()))
}

/// Whether an identifier or a create-only value shows two elements to be different ones.
pub(super) fn are_distinct(one: &Value, other: &Value, element: Place) -> bool {
    let differs = |name: &str| {
        let values = one.unsecret().get(name).zip(other.unsecret().get(name));
        values.is_some_and(|(one, other)| !equal_ignoring_secrets(one, other))
    };
    key_properties(one, element).any(differs) || create_only_matches(one, other, element) == Some(false)
}

pub(super) fn string_at<'v>(item: &'v Value, name: &str) -> Option<&'v str> {
    item.unsecret().get(name)?.unsecret().as_str()
}

/// The strings in an object, each with the name of its property, in a fixed order. Returns `None` if there are none.
pub(super) fn all_strings(item: &Value) -> Option<Vec<(&str, &str)>> {
    item.unsecret().as_object()?;
    let (mut pending, mut strings) = (vec![("", item)], Vec::new());
    while let Some((name, value)) = pending.pop() {
        match value.unsecret() {
            Value::Object(members) => pending.extend(members.iter().map(|(name, member)| (name.as_str(), member))),
            Value::Array(items) => pending.extend(items.iter().map(|item| (name, item))),
            other => strings.extend(other.as_str().filter(|text| !text.is_empty()).map(|text| (name, text))),
        }
    }
    strings.sort_unstable();
    Some(strings).filter(|strings| !strings.is_empty())
}

/// The properties that are named like identifiers, in order of preference. The element may lack some.
pub(super) fn key_properties(item: &Value, element: Place) -> impl Iterator<Item = &str> {
    let mut names: Vec<&str> = KEYS.to_vec();
    names.extend(identifier_properties(std::slice::from_ref(item), element));
    names.into_iter().chain(string_properties(item, element).filter(|name| has_suffix(name, &OPTIONAL_KEY_SUFFIXES)))
}

/// Whether the name has one of the suffixes, in any letter case.
fn has_suffix(name: &str, suffixes: &[&str]) -> bool {
    let end = |length| name.get(name.len().saturating_sub(length)..);
    suffixes.iter().any(|suffix| end(suffix.len()).is_some_and(|end| end.eq_ignore_ascii_case(suffix)))
}

/// The properties of an element that have a string, other than an enum member.
pub(super) fn string_properties(item: &Value, element: Place) -> impl Iterator<Item = &str> {
    let shape = element.shape(item.unsecret());
    let is_free_text = move |name: &str| shape.part(name).is_some_and(|place| !matches!(place.ty, Type::Enum(_)));
    let members = item.unsecret().as_object().into_iter().flatten();
    let strings = members.filter(move |(name, value)| value.unsecret().as_str().is_some() && is_free_text(name));
    strings.map(|(name, _)| name.as_str())
}

/// Returns the required string properties that are named like identifiers.
pub(super) fn identifier_properties(inputs: &[Value], element: Place) -> Vec<&'static str> {
    let declared = inputs.iter().find_map(|item| match element.shape(item.unsecret()) {
        Shape::Declared(object) => Some(object.properties),
        Shape::Entries(_) | Shape::Items(_) | Shape::Leaf => None,
    });
    let is_identifier = |property: &Property| {
        let is_string = || matches!(property.ty(), Type::String | Type::Enum(_));
        // Optional properties, such as a role or a KMS key, are often shared.
        property.required() && is_string() && has_suffix(property.name(), &KEY_SUFFIXES)
    };
    let properties = declared.into_iter().flat_map(|all| all.iter());
    properties.filter(is_identifier).map(|property| property.name()).collect()
}

/// Whether all create-only values of the input match. Returns `None` if none is readable.
pub(super) fn create_only_matches(own: &Value, live: &Value, place: Place) -> Option<bool> {
    if place.is_write_only() {
        return None;
    }
    if place.marks.covered(Mark::CreateOnly) {
        return Some(identity().matches(own, live, place));
    }
    if !place.marks.below(Mark::CreateOnly) {
        return None;
    }
    let (Value::Object(members), Value::Object(actual), Shape::Declared(object)) =
        (own.unsecret(), live.unsecret(), place.shape(own.unsecret()))
    else {
        return None;
    };
    let mut found = None;
    for (name, member) in members.iter().filter(|(_, member)| !member.is_null()) {
        let (_, place) = object.member(name);
        let alike = match present(actual.get(name)) {
            Some(actual) => create_only_matches(member, actual, place),
            None => (place.marks.covered(Mark::CreateOnly) && !place.is_write_only()).then_some(false),
        };
        match alike {
            Some(false) => return Some(false),
            Some(true) => found = Some(true),
            None => {}
        }
    }
    found
}
