//! The import guards of a program; see [`crate::translate::guard`].
//!
//! Each conversion that adds resources has a guard of its own, because a stack may have the earlier ones already.

use provider::adopted::Adopted;
use value::{Map, Value};

use super::manifest::Entry;
use crate::adopt::Import;
use crate::diagnostic::Location;
use crate::template::Resource;
use crate::translate::CUSTOM_RESOURCE;
use crate::translate::guard::{ID, INPUTS, PROPERTIES, TYPE};

const NAME: &str = "runPulumiImportFirst";
const COMMENT: &str = "Until `pulumi import` has added this guard, it fails `pulumi up`, which would create the resources again. It creates no AWS resource. The first `pulumi up` shows `~protect` for it, and lifts the protection that the import adds.";

/// The name is the next step, because the engine prints it above the error.
pub(super) fn name(number: u32) -> String {
    format!("{NAME}{}", if number > 1 { number.to_string() } else { String::new() })
}

pub(super) fn number(name: &str) -> Option<u32> {
    name.strip_prefix(NAME).and_then(|rest| if rest.is_empty() { Some(1) } else { rest.parse().ok() })
}

pub(super) fn declaration(number: u32, at: Location) -> Resource {
    let comments = vec![COMMENT.to_owned()];
    Resource { comments, is_guard: true, ..super::program::resource(name(number), TYPE, at) }
}

/// The provider refuses to create the `skipped` resources, which the user may restore to the program later.
pub(super) fn import(number: u32, skipped: &[&Entry]) -> Option<Import> {
    let key = |it: &&Entry| Some(format!("{}::{}", generated::resource_by_cfn(&it.r#type)?.token(), it.name));
    let skipped = skipped.iter().filter(|it| it.guard == Some(number)).filter_map(key);
    let data = Map::from_iter([("skipped".to_owned(), skipped.map(Value::from).collect::<Value>())]);
    let mut inputs: Map = INPUTS.iter().map(|(name, value)| ((*name).to_owned(), (*value).into())).collect();
    inputs.insert(PROPERTIES.to_owned(), Map::new().into());
    let Adopted { inputs, mut outputs } = Adopted::custom_resource(inputs, ID, data.into(), "")?;
    // It belongs to no region.
    outputs.remove("__region");
    let token = CUSTOM_RESOURCE.to_owned();
    Some(Import { token, name: name(number), id: Some(ID.to_owned()), parent: None, inputs, outputs })
}
