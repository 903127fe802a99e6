//! Released paths of public items that have moved.
#![doc(hidden)]

pub use lowering::compat::{changes, digest, inventory, names};
pub use lowering::docs::example;
pub use lowering::generate::report;
pub use lowering::package::{data, tokens};
pub use lowering::source::{availability, merge, overlay, semantics, yaml};

pub mod list_inputs {
    pub use cfn::list_inputs::{ListHandlerSchema, ListProperty};
}

pub mod runtime {
    pub use lowering::lower::go_metadata::RuntimeResource;
    pub use lowering::metadata_json;
}

pub mod trace {
    pub use lowering::lower::trace::*;
    pub use lowering::package::rules;
}
