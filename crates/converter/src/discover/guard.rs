//! The import guards of a program; see [`crate::translate::guard`].
//!
//! Each conversion that adds resources has a guard of its own, because a stack may have the earlier ones already.

use value::{Map, Value};

use super::manifest::Entry;
use crate::adopt::{self, Import};

const NAME: &str = "runPulumiImportFirst";

/// The name is the next step, because the engine prints it above the error.
pub(super) fn name(number: u32) -> String {
    format!("{NAME}{}", if number > 1 { number.to_string() } else { String::new() })
}

pub(super) fn number(name: &str) -> Option<u32> {
    name.strip_prefix(NAME).and_then(|rest| if rest.is_empty() { Some(1) } else { rest.parse().ok() })
}

/// The provider refuses to create the `skipped` resources, which the user may restore to the program later.
pub(super) fn import(number: u32, skipped: &[&Entry]) -> Option<Import> {
    let key = |it: &&Entry| Some(format!("{}::{}", generated::resource_by_cfn(&it.r#type)?.token(), it.name));
    let skipped = skipped.iter().filter(|it| it.guard == Some(number)).filter_map(key);
    adopt::guard::import(name(number), Map::from([("skipped".to_owned(), skipped.map(Value::from).collect())]))
}
