//! Computes the diff, the JSON patch and the previewed outputs of a change.

pub mod kept;
pub(crate) mod obstacles;
pub mod patch;
pub mod plan;
pub mod predict;
pub(crate) mod removals;
mod reordered;
