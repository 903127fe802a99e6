//! Matches a resource's outputs against the property and tag filters of `findResources`.
//!
//! A write-only property, such as a database's password, never matches, because AWS does not return it.

use lifecycle::Failure;
use lifecycle::compare::{Comparison, Hidden, Tolerance};
use lifecycle::model::{Object, Place, Shape, tag_key};
use metadata::view::{Property, Resource};
use value::{Map, Value};

use super::arguments::unknown;

/// The tag value that matches any value.
const WILDCARD: &str = "*";

pub(super) struct Filter<'a> {
    resource: Resource,
    properties: &'a Map,
    tags: Vec<(&'a str, &'a str)>,
}

impl<'a> Filter<'a> {
    /// Creates a filter. Rejects unknown property names, tags for a type without tags, and non-string tag values.
    pub(super) fn new(resource: Resource, properties: &'a Map, tags: &'a Map) -> Result<Self, Failure> {
        check_names(properties, Object::of(resource))?;
        if !tags.is_empty() && resource.tags().is_none() {
            let message = format!("{} has no tags; filter by 'properties' instead", resource.cfn_type());
            return Err(Failure::invalid_argument(message));
        }
        let tags = tags.iter().map(|(key, value)| match value.unsecret().as_str() {
            Some(value) => Ok((key.as_str(), value)),
            None => Err(Failure::invalid_argument(format!("'tags.{key}' must be a string"))),
        });
        Ok(Self { resource, properties, tags: tags.collect::<Result<_, _>>()? })
    }

    pub(super) fn is_empty(&self) -> bool {
        self.properties.is_empty() && self.tags.is_empty()
    }

    pub(super) fn matches(&self, outputs: &Map) -> bool {
        let live_tags = self.resource.tags().and_then(|tags| outputs.get(tags.property));
        let has_tag = |(key, expected): &(&str, &str)| {
            live_tags.and_then(|tags| tag_value(tags, key)).is_some_and(|value| [WILDCARD, value].contains(expected))
        };
        let object = Object::of(self.resource);
        self.tags.iter().all(has_tag) && contains_all(outputs, self.properties, |name| object.member(name).1)
    }
}

fn check_names(properties: &Map, object: Object) -> Result<(), Failure> {
    properties.iter().try_for_each(|(name, value)| match object.member(name) {
        (None, _) => Err(unknown("property", name, &object.properties.iter().map(Property::name).collect::<Vec<_>>())),
        (Some(_), place) => check_nested_names(value.unsecret(), place),
    })
}

fn check_nested_names(value: &Value, place: Place) -> Result<(), Failure> {
    match (value, place.shape(value)) {
        (Value::Object(properties), Shape::Declared(object)) => check_names(properties, object),
        _ => place.parts(value).try_for_each(|(part, place)| check_nested_names(part.unsecret(), place)),
    }
}

fn contains_all(live: &Map, expected: &Map, place: impl Fn(&str) -> Place) -> bool {
    let mut expected = expected.iter().filter(|(_, value)| !value.is_null());
    expected.all(|(name, value)| live.get(name).is_some_and(|live| contains(live, value, place(name))))
}

/// Checks that `live` has everything in `expected`. It may have more properties and more list elements.
fn contains(live: &Value, expected: &Value, place: Place) -> bool {
    match (live, expected.unsecret(), place.shape(live)) {
        (Value::Object(live), Value::Object(expected), Shape::Declared(object)) => {
            contains_all(live, expected, |name| object.member(name).1)
        }
        (Value::Object(live), Value::Object(expected), Shape::Entries(entries)) => {
            contains_all(live, expected, |key| entries.entry(key))
        }
        (Value::Array(live), Value::Array(expected), Shape::Items(element)) => {
            expected.iter().all(|expected| live.iter().any(|live| contains(live, expected, element)))
        }
        (live, expected, _) => {
            Comparison::live(Hidden::Missing).tolerating(Tolerance::GUESSES).matches(expected, live, place)
        }
    }
}

fn tag_value<'v>(live_tags: &'v Value, key: &str) -> Option<&'v str> {
    let Value::Array(list) = live_tags else { return live_tags.get(key)?.as_str() };
    list.iter().find_map(|tag| match tag.get("tags") {
        // EC2 tag specifications hold one list for each resource type.
        Some(nested) => tag_value(nested, key),
        None => (tag_key(tag)? == key).then(|| {
            ["value", "Value", "tagValue", "TagValue"]
                .iter()
                .find_map(|name| tag.get(name)?.as_str())
                .unwrap_or_default()
        }),
    })
}
