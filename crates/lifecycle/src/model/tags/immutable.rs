//! Keeps default tags from replacing a resource whose tags cannot be updated.
//!
//! Check merges the default tags even into such a resource's inputs, because it cannot always see whether it
//! exists. Diff and Update then put back the tags that it was created with, wherever only `defaultTags` explains a
//! difference. That happens when the setting changes, and when a type becomes taggable in a newer schema. The engine
//! checks a replacement's inputs again, so it gets the current default tags.

use std::collections::BTreeSet;

use metadata::model::TagsStyle;
use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::{DefaultTags, key, names};
use crate::model::marks::Mark;
use crate::model::place::{Object, present};
use crate::model::resource_type::ResourceType;

/// New inputs in which the default tags are those of the existing resource.
pub(crate) struct Withheld {
    pub(crate) news: Map,
    /// The keys whose addition, change or removal is not applied, except those of ignored tags.
    pub(crate) keys: BTreeSet<String>,
}

/// The keys of the default tags in `inputs`. `None` if none are configured, or the tags are updatable or unknown.
pub(crate) fn default_keys(resource_type: ResourceType, inputs: &Map) -> Option<BTreeSet<String>> {
    let defaults = &resource_type.settings.default_tags;
    let property = property(resource_type).filter(|_| !defaults.is_empty())?;
    let tags = Tag::all(inputs.get(property))?;
    Some(tags.iter().filter_map(|tag| tag.default_key(defaults)).map(str::to_owned).collect())
}

/// Returns `None` if the default tags need no change. `created_with` is the [`default_keys`] of the create, if recorded.
///
/// Without that record, a removed tag counts as the program's, so its removal is applied. A tag that now has a
/// default's value counts as a default tag, so its change is withheld.
pub(crate) fn withhold(
    resource_type: ResourceType,
    olds: &Map,
    created_with: Option<&BTreeSet<String>>,
    news: &Map,
) -> Option<Withheld> {
    let defaults = &resource_type.settings.default_tags;
    if defaults.is_empty() && created_with.is_none() {
        return None;
    }
    let property = property(resource_type)?;
    let (old, new) = (present(olds.get(property)), present(news.get(property)));
    let (old_tags, new_tags) = (Tag::all(old)?, Tag::all(new)?);
    let is_list = new.or(old)?.unsecret().as_array().is_some();
    if old.is_some_and(|old| old.unsecret().as_array().is_some() != is_list) {
        return None;
    }
    // A tag that is taken out of a secret collection must stay secret.
    let from_old = |tag: &Tag<'_>| match old.is_some_and(Value::is_secret) && !new.is_some_and(Value::is_secret) {
        true => Value::secret(tag.whole.unsecret().clone()),
        false => tag.whole.clone(),
    };

    let (mut effective, mut keys) = (Vec::new(), BTreeSet::new());
    for tag in &new_tags {
        let Some(name) = tag.default_key(defaults) else {
            effective.push((tag.key, tag.whole.clone()));
            continue;
        };
        let was_own = created_with.is_some_and(|keys| !keys.contains(name));
        match old_tags.iter().find(|old| old.key == tag.key) {
            Some(old) if was_own || old.default_key(defaults).is_some() => effective.push((tag.key, tag.whole.clone())),
            old => {
                effective.extend(old.map(|old| (old.key, from_old(old))));
                keys.insert(name.to_owned());
            }
        }
    }
    for tag in old_tags.iter().filter(|old| !new_tags.iter().any(|new| new.key == old.key)) {
        if let Some(name) = tag.key.filter(|name| created_with.is_some_and(|keys| keys.contains(*name))) {
            effective.push((tag.key, from_old(tag)));
            keys.insert(name.to_owned());
        }
    }
    if keys.is_empty() {
        return None;
    }
    keys.retain(|key| !resource_type.settings.ignore_tags.hides(key));

    let mut news = news.clone();
    if effective.is_empty() && old.is_none() {
        news.remove(property);
        return Some(Withheld { news, keys });
    }
    let tags = match is_list {
        true => Value::Array(effective.into_iter().map(|(_, tag)| tag).collect()),
        false => Value::object(effective.into_iter().filter_map(|(key, tag)| Some((key?, tag)))),
    };
    news.insert(property.to_owned(), if new.is_some_and(Value::is_secret) { Value::secret(tags) } else { tags });
    Some(Withheld { news, keys })
}

/// The tags property, if its format is known and a change in it can replace the resource.
fn property(resource_type: ResourceType) -> Option<&'static str> {
    let tags = resource_type.resource.tags().filter(|tags| tags.style != TagsStyle::Unknown)?;
    let place = Object::of(resource_type).member(tags.property).1;
    (place.is_immutable() || place.marks.below(Mark::CreateOnly)).then_some(tags.property)
}

/// An entry of a tag map or an element of a tag list.
struct Tag<'a> {
    key: Option<&'a str>,
    value: Option<&'a Value>,
    /// The entry's value, or the element.
    whole: &'a Value,
}

impl<'a> Tag<'a> {
    /// Returns `None` if the tags are unknown or are not a collection.
    fn all(tags: Option<&'a Value>) -> Option<Vec<Self>> {
        match tags.map(Value::unsecret) {
            None | Some(Value::Null) => Some(Vec::new()),
            Some(Value::Object(entries)) => {
                Some(entries.iter().map(|(key, whole)| Self { key: Some(key), value: Some(whole), whole }).collect())
            }
            Some(Value::Array(elements)) => Some(elements.iter().map(Self::of_element).collect()),
            Some(_) => None,
        }
    }

    fn of_element(whole: &'a Value) -> Self {
        Self { key: key(whole), value: names::VALUES.iter().find_map(|name| whole.unsecret().get(name)), whole }
    }

    /// The key, if this is one of the default tags. A program that repeats a default tag gives the same inputs.
    fn default_key(&self, defaults: &DefaultTags) -> Option<&'a str> {
        let (key, value) = self.key.zip(self.value)?;
        equal_ignoring_secrets(defaults.get(key)?, value).then_some(key)
    }
}
