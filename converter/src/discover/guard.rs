//! The import guards of a program; see [`crate::translate::guard`].
//!
//! Each conversion that adds resources has a guard of its own, because a stack may have the earlier ones already.

use provider::adopted::Adopted;
use value::Map;

use crate::adopt::Import;
use crate::diagnostic::Location;
use crate::template::Resource;
use crate::translate::CUSTOM_RESOURCE;
use crate::translate::guard::{ID, INPUTS, PROPERTIES, TYPE};

const COMMENT: &str = "Until `pulumi import` has added this guard, it fails `pulumi up`, which would create the resources again. It is nothing in AWS.";

/// The name is the next step, because the engine prints it above the error.
pub(super) fn name(number: u32) -> String {
    format!("runPulumiImportFirst{}", if number > 1 { number.to_string() } else { String::new() })
}

pub(super) fn declaration(number: u32, at: Location) -> Resource {
    let comments = vec![COMMENT.to_owned()];
    Resource { comments, is_guard: true, ..super::program::resource(name(number), TYPE, at) }
}

pub(super) fn import(number: u32) -> Option<Import> {
    let mut inputs: Map = INPUTS.iter().map(|(name, value)| ((*name).to_owned(), (*value).into())).collect();
    inputs.insert(PROPERTIES.to_owned(), Map::new().into());
    let Adopted { inputs, mut outputs } = Adopted::custom_resource(inputs, ID, Map::new().into(), "")?;
    // It belongs to no region.
    outputs.remove("__region");
    let token = CUSTOM_RESOURCE.to_owned();
    Some(Import { token, name: name(number), id: Some(ID.to_owned()), parent: None, inputs, outputs })
}
