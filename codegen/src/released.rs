//! Released paths of public items that have moved.
#![doc(hidden)]

pub use crate::compat::{changes, digest, inventory, names};
pub use crate::docs::example;
pub use crate::generate::report;
pub use crate::package::{data, tokens};
pub use crate::source::{availability, merge, overlay, semantics, yaml};

pub mod list_inputs {
    pub use cfn::list_inputs::{ListHandlerSchema, ListProperty};
}

pub mod runtime {
    pub use crate::generate::metadata_json::metadata_json;
    pub use crate::lower::go_metadata::RuntimeResource;
}

pub mod trace {
    pub use crate::lower::trace::*;
    pub use crate::package::rules;
}

#[doc(hidden)]
impl inventory::Inventory {
    pub fn texts(&self) -> std::collections::BTreeMap<String, String> {
        self.to_files()
    }
}
