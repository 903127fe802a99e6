//! Merges default tags into the inputs during Check.
//!
//! The program's tags take precedence and keep their order; defaults follow, sorted by key. Secrets stay secret.
//! Unknown tags and unsupported tag formats are left unchanged.

use std::collections::BTreeSet;

use metadata::model::TagsStyle;
use metadata::view::{Property, Resource, Type};
use value::{Map, Value};

use super::DefaultTags;
use super::names::{KEY, TAG_KEY};
use crate::model::place::unsecret_mut;

/// The program's tags have the wrong type. The messages match the Go provider's.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("expected tags to be {expected} but found {found}")]
pub(crate) struct TagsError {
    expected: &'static str,
    found: String,
}

/// Adds the default tags whose keys are not in `inputs`, if the type declares its tags as a map or a key-value list.
///
/// # Errors
///
/// The tags property has the wrong type.
pub(crate) fn merge(resource: Resource, defaults: &DefaultTags, inputs: &mut Map) -> Result<(), TagsError> {
    let Some(tags) = resource.tags().filter(|_| !defaults.is_empty()) else { return Ok(()) };
    let Some(property) = resource.properties().get(tags.property).filter(|property| property.input()) else {
        return Ok(());
    };
    let name = || tags.property.to_owned();
    match tags.style {
        TagsStyle::StringMap => merge_into_map(inputs.entry(name()).or_insert(Value::Null), defaults),
        TagsStyle::KeyValueArray
        | TagsStyle::KeyValueArrayCreateOnly
        | TagsStyle::KeyValueArrayWithAlternateType
        | TagsStyle::KeyValueArrayWithExtraProperties => {
            merge_into_list(inputs.entry(name()).or_insert(Value::Null), defaults, TagFormat::of(property))
        }
        TagsStyle::Unknown | TagsStyle::Untyped | TagsStyle::NestedKeyValueArrayWithResourceType => Ok(()),
    }
}

/// Like [`merge`] for tags without a declared format, and returns whether that was possible.
///
/// The program's tags show the format. If it has none, `empty` does, which is the collection that the schema allows.
pub(crate) fn merge_untyped(
    property: Property,
    empty: Option<Value>,
    defaults: &DefaultTags,
    inputs: &mut Map,
) -> bool {
    let given = inputs.get(property.name()).filter(|tags| tags.as_array().is_none_or(|tags| !tags.is_empty()));
    let Some(mut tags) = given.cloned().or(empty) else { return false };
    let is_scalar = |value: &Value| !matches!(value.unsecret(), Value::Object(_) | Value::Array(_));
    let is_merged = match tags.unsecret() {
        Value::Object(entries) if entries.values().all(is_scalar) => merge_into_map(&mut tags, defaults).is_ok(),
        Value::Array(elements) if elements.iter().all(|tag| tag.unsecret().get("Key").is_some()) => {
            merge_into_list(&mut tags, defaults, TagFormat::of(property)).is_ok()
        }
        _ => false,
    };
    if is_merged {
        inputs.insert(property.name().to_owned(), tags);
    }
    is_merged
}

/// The element format of a tag list.
#[derive(Debug, Clone, Copy)]
struct TagFormat {
    /// Names that the key may have in the program's elements.
    keys: &'static [&'static str],
    /// The names of the key and the value in the elements that are added.
    names: (&'static str, &'static str),
    /// Whether elements declare `propagateAtLaunch`. Default tags always propagate.
    propagates: bool,
}

impl TagFormat {
    fn of(property: Property) -> Self {
        const PROPAGATES: &str = "propagateAtLaunch";
        let standard = Self { keys: &[KEY], names: (KEY, "value"), propagates: false };
        match property.ty() {
            // Untyped values are sent as they are, so they need CloudFormation's spelling.
            Type::Any => Self { keys: &super::names::KEYS, names: ("Key", "Value"), ..standard },
            Type::Array(element) => match element.get() {
                Type::Union(_) => Self { keys: &[KEY, TAG_KEY], ..standard },
                Type::Object(object) => Self { propagates: object.properties().get(PROPAGATES).is_some(), ..standard },
                _ => standard,
            },
            _ => standard,
        }
    }

    fn tag(self, key: &str, value: &Value) -> Value {
        let mut tag = Map::from([(self.names.0.to_owned(), key.into()), (self.names.1.to_owned(), value.clone())]);
        if self.propagates {
            tag.insert("propagateAtLaunch".to_owned(), true.into());
        }
        Value::Object(tag)
    }
}

fn merge_into_map(given: &mut Value, defaults: &DefaultTags) -> Result<(), TagsError> {
    let found = given.type_name().into_owned();
    match unsecret_mut(given) {
        value if value.is_unknown() => Ok(()),
        Value::Object(tags) => {
            for (key, value) in defaults {
                tags.entry(key.clone()).or_insert_with(|| value.clone());
            }
            Ok(())
        }
        null @ Value::Null => {
            *null = Value::Object(defaults.clone().into_iter().collect());
            Ok(())
        }
        _ => Err(TagsError { expected: "an object", found }),
    }
}

fn merge_into_list(given: &mut Value, defaults: &DefaultTags, tag_format: TagFormat) -> Result<(), TagsError> {
    let mut program_keys = BTreeSet::new();
    match given.unsecret() {
        Value::Null => {}
        value if value.is_unknown() => return Ok(()),
        Value::Array(tags) => {
            if tags.iter().any(|tag| tag.unsecret().is_unknown()) {
                return Ok(());
            }
            for tag in tags {
                // An unknown key does not override a default.
                program_keys.extend(key(tag, tag_format)?.unsecret().as_str().map(str::to_owned));
            }
        }
        _ => return Err(TagsError { expected: "an array", found: given.type_name().into_owned() }),
    }
    let missing = defaults.iter().filter(|(key, _)| !program_keys.contains(*key));
    let missing = missing.map(|(key, value)| tag_format.tag(key, value));
    match unsecret_mut(given) {
        Value::Array(tags) => tags.extend(missing),
        null => *null = Value::Array(missing.collect()),
    }
    Ok(())
}

/// The key of an element, secret or not.
fn key(tag: &Value, tag_format: TagFormat) -> Result<&Value, TagsError> {
    let type_error = |expected| TagsError { expected, found: tag.type_name().into_owned() };
    let members = tag.unsecret().as_object().ok_or_else(|| type_error("an array of objects"))?;
    let key = tag_format.keys.iter().find_map(|name| members.get(*name).filter(|key| !key.unsecret().is_null()));
    key.ok_or_else(|| type_error("an array of objects with 'key' and 'value' properties"))
}

/// Returns a warning if tags alone force a replacement. Removing a default tag can cause that if the state has no
/// record of it.
pub fn replacement_warning(resource: Resource, replaces: &[String]) -> Option<String> {
    let tags = resource.tags()?.property;
    (replaces == [tags]).then(|| {
        format!("changing {tags} replaces the resource: {} accepts tags only at creation", resource.cfn_type())
    })
}
