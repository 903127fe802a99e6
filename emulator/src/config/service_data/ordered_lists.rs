//! Lists that a service keeps in order although their schemas have `insertionOrder: false`.
//!
//! They are the exceptions of `cf-schemas/semantics/sets.yaml`, which corrects the schemas for the provider too.

use std::sync::LazyLock;

use serde::Deserialize;

#[derive(Default, Deserialize)]
struct Sets {
    exceptions: Vec<OrderedList>,
}

#[derive(Deserialize)]
struct OrderedList {
    r#type: String,
    path: String,
}

static SETS: LazyLock<Sets> =
    LazyLock::new(|| super::read("sets", Some(include_str!("../../../../cf-schemas/semantics/sets.yaml"))));

/// Whether the list at `location`, which has `*` for each list element, is one of them.
pub(crate) fn contains(type_name: &str, location: &[String]) -> bool {
    SETS.exceptions.iter().any(|list| list.r#type == type_name && list.path.split('/').eq(location))
}
