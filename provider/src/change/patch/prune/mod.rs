//! The last stage: removes the values that no program wrote, and that must not be sent back.

pub(super) mod derived;
pub(super) mod excluded_entries;
pub(super) mod refused;
pub(super) mod rejected_items;
pub(super) mod repair;
pub(super) mod siblings;
