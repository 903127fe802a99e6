//! The function of the first release. New code goes through `Lifecycle::update`, which also has the type's schema.

use super::document::Patch;
use super::{Options, Resend, Update};
use crate::model::convert::ConvertError;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::resource_type::ResourceType;

#[doc(hidden)]
pub fn patch(resource_type: impl Into<ResourceType>, update: Update<'_>) -> Result<Patch, ConvertError> {
    let ignore_changes = &IgnoreChanges::default();
    let options =
        Options { resend: Resend::WithChanges, schema: None, ignore_changes, state: None, refusal: None, retry: None };
    Ok(super::build(resource_type.into(), update, options)?.patch)
}
