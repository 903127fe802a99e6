//! Pure functions on resource models: identifiers, reads, patches, defaults and generated values.

pub(crate) mod coerce;
pub(crate) mod conditional;
pub(crate) mod defaults;
pub(crate) mod handler_rules;
pub(crate) mod identifier;
pub(crate) mod mask;
pub(crate) mod normalize;
pub(crate) mod patch;
pub(crate) mod protection;
pub(crate) mod read;
pub(crate) mod realistic;
pub(crate) mod references;
pub(crate) mod removals;
pub(crate) mod reorder;
pub(crate) mod shared_lists;
pub(crate) mod stack_template;
pub(crate) mod synthesize;
pub(crate) mod tags;
pub(crate) mod update;
