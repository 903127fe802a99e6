//! The second stage: applies the program's changes.

pub(super) mod lookalikes;
pub(super) mod walk;
pub(super) mod whole;
