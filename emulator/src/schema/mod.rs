//! Resource schemas: loading, property paths, validation and property transforms.

pub(crate) mod instance_path;
pub(crate) mod library;
pub(crate) mod patterns;
pub(crate) mod regions;
pub(crate) mod report;
pub(crate) mod resource_type;
mod roots;
#[cfg(test)]
#[path = "../../tests/it/support/stale.rs"]
pub(crate) mod stale;
pub(crate) mod transform;
pub(crate) mod validate;

pub(crate) use self::instance_path::InstancePath;
pub(crate) use self::library::Library;
pub(crate) use self::resource_type::{Handler, ResourceType};
