//! Builds the JSON patch that turns the live model into the desired state.
//!
//! Cloud Control applies a patch to the model that a read returns, so every operation is based on that model:
//!
//! - Objects and maps are usually patched per key. A changed list is replaced as a whole.
//! - `replace` and `remove` target only existing paths. A missing path is added at its first missing ancestor.
//! - `remove` targets only former inputs, properties that AWS derives from inputs, and values that no program wrote and
//!   that make the result invalid.
//! - Create-only values are never changed. Read-only values are changed only if the program sets them, because
//!   schemas mark some writable properties read-only.
//! - Write-only values are resent with every change, unless that does harm.
//!
//! The old and new inputs decide what to change, and the model decides how. For example, the inputs change from
//! `{logging: {level: info}}` to `{logging: {level: debug}}`. If the model has `Logging: {Level: info, Format: json}`,
//! the patch replaces `/Logging/Level`, and the format that AWS filled in stays. If the model lacks `Logging`, that
//! operation would fail, so the patch adds `/Logging` as a whole.

mod derived;
pub mod document;
mod omit;
mod released;
mod repair;
mod resend;
pub mod verify;
mod walk;
mod whole;

use std::fmt;

use serde_json::Value as Json;
use value::Map;

use crate::compare::input_context::{At, InputPath};
use crate::compare::transforms::{Constants, Transforms};
use crate::inputs::validate::Schema;
use crate::model::convert::{self, ConvertError};
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;

#[doc(hidden)]
pub use released::patch;

/// The inputs of a patch. `Debug` omits the model, whose secrets are unmarked.
#[derive(Clone, Copy)]
pub struct Update<'a> {
    /// The inputs of the last operation; `None` when the state has none.
    pub old: Option<&'a Map>,
    /// The desired inputs.
    pub new: &'a Map,
    /// The live model.
    pub model: &'a Json,
}

impl fmt::Debug for Update<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Update").field("old", &self.old).field("new", &self.new).finish_non_exhaustive()
    }
}

/// When unchanged write-only values are sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Resend {
    WithChanges,
    Always,
}

/// The context of a patch beyond the inputs and the model.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Options<'a> {
    pub resend: Resend,
    /// The type's schema. Without it, fewer invalid values are found.
    pub schema: Option<&'a Schema>,
    pub ignore_changes: &'a [String],
}

/// Builds the patch, which is empty if nothing changes. It fails if the model or an input cannot be converted.
pub(crate) fn build(
    resource_type: ResourceType,
    update: Update<'_>,
    options: Options<'_>,
) -> Result<document::Patch, ConvertError> {
    let object = Object::of(resource_type);
    let live = convert::from_cfn(update.model, resource_type.properties())?;
    let none = Map::new();
    let old = update.old.unwrap_or(&none);
    let old_transforms = Transforms::of(resource_type, old, Constants::Refused);
    let new_transforms = Transforms::of(resource_type, update.new, Constants::Refused).sharing(&old_transforms);
    let at = At { first: InputPath::root(&old_transforms), second: InputPath::root(&new_transforms) };
    let actual = walk::LiveObject { model: update.model, live: &live };
    let mut patch = document::Patch::default();
    walk::members(&mut patch, object, old, update.new, actual, at)?;
    if !patch.is_empty() || options.resend == Resend::Always {
        let verdicts = omit::Verdicts::of(resource_type.resource, update, options);
        resend::members(&mut patch, &verdicts, object, update.new, actual, at.second)?;
    }
    if !patch.is_empty() {
        derived::remove_from_model(&mut patch, object, update.new, actual);
        repair::remove_invalid_values(&mut patch, resource_type, update, options.schema)?;
    }
    patch.unreadable = [old_transforms.unreadable(), new_transforms.unreadable()].concat();
    Ok(patch)
}
