//! Resource types, their properties, and the requests and responses of the lifecycle.

pub mod containers;
pub mod convert;
pub mod coverage;
pub mod detector;
pub mod dynamic_type;
pub mod existence;
pub mod ignore_changes;
pub(crate) mod item_key;
pub(crate) mod keyed_list;
pub mod marks;
pub mod names;
pub mod nulls;
pub mod place;
pub(crate) mod rejected_entries;
pub(crate) mod rejected_values;
pub mod requests;
pub mod resource_type;
pub mod row_paths;
pub mod shared_lists;
pub mod status;
pub(crate) mod substitutions;
pub mod tags;
pub mod union;
pub(crate) mod updates;
pub(crate) mod watched;
pub mod writes;
