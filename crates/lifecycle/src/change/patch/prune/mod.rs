//! The last stage that edits the patch: removes the values that no program wrote, and that must not be sent back.
//!
//! [`derived`] and [`siblings`] remove what the changes make stale. The others remove what AWS would reject.

pub(super) mod derived;
pub(super) mod excluded_entries;
pub(super) mod refused;
pub(super) mod rejected_items;
pub(super) mod repair;
pub(super) mod siblings;
