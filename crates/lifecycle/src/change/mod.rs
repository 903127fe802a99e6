//! Computes the diff, the JSON patch and the previewed outputs of a change.

pub mod obstacles;
pub mod patch;
pub mod plan;
pub mod predict;
pub mod removals;
mod reordered;
