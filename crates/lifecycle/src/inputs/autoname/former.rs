//! Preserves a name that was generated under an earlier schema, if another property, or none, is now autonamed.
//!
//! For example, a type with a generated `widgetName` gains an optional `name`, which then takes precedence. The program
//! never set `widgetName`, so dropping it would replace the resource.

use value::{Map, Urn};

use super::looks_generated;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;

/// Copies such a name from `olds` to `news`, if its property is immutable.
pub(crate) fn preserve(resource_type: ResourceType, urn: &Urn, olds: &Map, news: &mut Map) {
    for (name, old) in olds {
        if !news.contains_key(name)
            && may_be_autonamed(resource_type.cfn_type(), name)
            && resource_type.auto_name().is_none_or(|spec| spec.property != name)
            && let (Some(property), place) = Object::of(resource_type).member(name)
            && property.input()
            && place.is_immutable()
            && old.unsecret().as_str().is_some_and(|old| looks_generated(urn.name(), old))
        {
            news.insert(name.clone(), old.clone());
        }
    }
}

/// Whether the generator could choose this property: `name`, or `groupName` in a type that ends in `Group`.
fn may_be_autonamed(cfn_type: &str, property: &str) -> bool {
    let stem = property.strip_suffix("Name").or(property.strip_suffix("name"));
    stem.is_some_and(|stem| cfn_type.to_lowercase().ends_with(&stem.to_lowercase()))
}
