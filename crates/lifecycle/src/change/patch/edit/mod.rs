//! The second stage: applies the program's changes.

pub(super) mod lookalikes;
pub(super) mod walk;
pub(super) mod whole;

use value::Map;

use super::Refusal;
use super::merge::{Draft, Merge};
use crate::model::convert::ConvertError;

pub(super) fn apply(merge: &Merge<'_>, draft: &mut Draft) -> Result<(), ConvertError> {
    let none = Map::new();
    let old = merge.old.unwrap_or(&none);
    draft.patch.spares_read_only = merge.options.refusal.is_some_and(Refusal::is_about_read_only);
    walk::members(&mut draft.patch, merge.object(), old, merge.new, merge.unmasked.root(), merge.transforms.root())
}
