//! Tells the properties that the built-in tables cover from those that a schema has supplied at run time.
//!
//! Metadata with such properties has an object type that nothing refers to, whose members are the covered names.

use std::collections::BTreeSet;

use metadata::model::{self, ObjectType, Property};
use metadata::view::{Properties, Resource};

use super::resource_type::is_extension;

const MARKER: &str = "\0covered";

/// Records that the tables cover nothing of a type.
pub fn mark_uncovered(model: &mut model::Resource) {
    model.types.push(ObjectType { token: MARKER.to_owned(), properties: Vec::new() });
}

/// Records that they do not cover the names that the type gains from now on.
pub fn freeze(model: &mut model::Resource) {
    let nested = model.types.iter().flat_map(|object| &object.properties);
    let names = BTreeSet::from_iter(model.properties.iter().chain(nested).map(|property| &property.name));
    let member = |name: &String| Property { name: name.clone(), cfn_name: name.clone(), ..Property::default() };
    let marker = ObjectType { token: MARKER.to_owned(), properties: names.into_iter().map(member).collect() };
    model.types.push(marker);
}

/// Whether any part of the type comes from the registry.
pub(crate) fn is_partial(resource: Resource) -> bool {
    covered_names(resource).is_some()
}

/// Whether the tables were derived from a schema that has this property, at any depth.
pub(crate) fn covers(resource: Resource, name: &str) -> bool {
    let is_built_in = resource.token().starts_with("aws-native:") && !is_extension(resource.token());
    is_built_in && covered_names(resource).is_none_or(|names| names.get(name).is_some())
}

/// The first marker counts, because the types of later schemas follow it.
fn covered_names(resource: Resource) -> Option<Properties> {
    resource.object_types().iter().find(|object| object.token() == MARKER).map(|object| object.properties())
}
