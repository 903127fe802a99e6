//! The first stage: derives the inputs and the views of the model that the later stages merge.
//!
//! [`ignored`], [`untouched`] and [`carried`] run once before that, in [`super::decide`], which needs their results after the merge too.

pub(super) mod carried;
pub(super) mod ignored;
mod swapped;
mod units;
pub(super) mod untouched;
mod visible;

use std::borrow::Cow;

use value::Map;

use super::merge::{Draft, Merge, View};
use super::{Options, Update, unlisted};
use crate::compare::transforms::EditTransforms;
use crate::model::convert::{self, ConvertError};
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::masks;

/// Runs `stages` on the merge for the `requested` update and an empty patch, and returns their draft.
pub(super) fn run(
    resource_type: ResourceType,
    requested: Update<'_>,
    options: Options<'_>,
    stages: fn(&Merge<'_>, &mut Draft) -> Result<(), ConvertError>,
) -> Result<Draft, ConvertError> {
    let object = Object::of(resource_type);
    let none = Map::new();
    let requested_old = requested.old.unwrap_or(&none);

    // Restate the changes that the handler could not see, such as the removal of a write-only value.
    let visible = visible::Inputs::of(resource_type.resource, requested, options.ignore_changes);
    let restated = visible.update(requested);

    // If someone has exchanged `{block: {}}` for `{count: {}}`, treat `count` as an old input, so that the merge removes it.
    let live = convert::from_cfn(requested.model, resource_type.properties())?;
    let swapped = options.state.and_then(|state| swapped::take_over(state, restated, &live, object));
    let (old, new) = (swapped.as_ref().or(restated.old), restated.new);

    // No rule of the merge may mistake an unlisted tag for the program's, or a mask for a value.
    let unlisted = options.state.map(|state| state.unlisted(requested_old, new, &live)).unwrap_or_default();
    let model = unlisted::set_aside(&unlisted, requested.model);
    let masked = match &model {
        Cow::Borrowed(_) => Cow::Borrowed(&live),
        Cow::Owned(model) => Cow::Owned(convert::from_cfn(model, resource_type.properties())?),
    };
    let unmasked = masks::filled_plain(requested_old, &masked, object);

    let merge = Merge {
        resource_type,
        options,
        old,
        new,
        has_removal: visible.has_removal,
        transforms: EditTransforms::of(resource_type, old.unwrap_or(&none), new),
        read: View::of(requested.model, &live),
        masked: View::of(&model, &masked),
        unmasked: View::of(&model, &unmasked),
    };
    let mut draft = Draft { unlisted, ..Draft::default() };
    stages(&merge, &mut draft)?;
    draft.patch.unreadable = merge.transforms.unreadable();
    Ok(draft)
}
