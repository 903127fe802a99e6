//! Lists that stand for maps.
//!
//! SDKs declare `requestParameters` of a route as a list, but AWS expects a map. An overlay gives the elements a
//! `MapKey`, so that `[{mapKey: "a", required: true}]` is sent as `{"a": {"Required": true}}`.

use metadata::view::Type;
use serde_json::Value as Json;
use value::Value;

use super::convert::ConvertError;

/// Whether the type also admits a map, and an element has a key.
pub(crate) fn is_map(ty: Type, items: &[Value]) -> bool {
    let Type::Union(arms) = ty else { return false };
    arms.iter().any(|arm| matches!(arm, Type::Map(_)))
        && items.iter().any(|item| item.unsecret().get("mapKey").is_some())
}

/// Builds the map from the converted elements, each of which needs its own key.
pub(crate) fn to_map(elements: Vec<Json>) -> Result<Json, ConvertError> {
    let count = elements.len();
    let entries = elements.into_iter().filter_map(|mut element| {
        let key = element.as_object_mut()?.remove("MapKey")?;
        Some((key.as_str()?.to_owned(), element))
    });
    let map: serde_json::Map<_, _> = entries.collect();
    if map.len() < count {
        let found = "a missing or repeated one".to_owned();
        return Err(ConvertError::Kind { path: String::new(), expected: "a distinct mapKey in every element", found });
    }
    Ok(Json::Object(map))
}
