//! The first stage: derives the inputs and the model that the later stages merge.

pub(super) mod carried;
pub(super) mod ignored;
pub(super) mod swapped;
pub(super) mod visible;
