//! Resource types, their properties, and the requests and responses of the lifecycle.

pub(crate) mod containers;
pub mod convert;
pub mod detector;
pub(crate) mod dynamic_type;
pub(crate) mod existence;
pub(crate) mod ignore_changes;
pub(crate) mod keyed_list;
pub mod marks;
pub(crate) mod names;
pub(crate) mod nulls;
pub mod place;
pub(crate) mod rejected_entries;
pub(crate) mod rejected_values;
pub mod requests;
pub mod resource_type;
pub(crate) mod shared_lists;
pub(crate) mod status;
pub(crate) mod substitutions;
pub mod tags;
pub mod union;
pub(crate) mod updates;
pub(crate) mod watched;
pub(crate) mod writes;
