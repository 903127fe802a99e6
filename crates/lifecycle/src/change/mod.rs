//! Computes the diff, the JSON patch and the previewed outputs of a change.

pub(crate) mod kept;
pub(crate) mod obstacles;
pub(crate) mod patch;
pub(crate) mod plan;
pub(crate) mod predict;
pub(crate) mod removals;
mod reordered;

pub use kept::KEPT_VALUE_RULE;
pub use patch::verify::patched;
pub use plan::Plan;
pub use plan::ignore::reset as reset_ignored;
pub use plan::replacement::deletes_first;
pub use predict::{create as predict_create, update as predict_update};
