//! Aliases that keep the public paths of the first release compiling. New code must not use them.
#![doc(hidden)]

pub use crate::aws::identity;
pub use crate::change::{patch, plan, predict};
pub use crate::diagnostics::{redact, regions, unsupported_types as left_out};
pub use crate::inputs::{autoname, validate};
pub use crate::model::{convert, marks, place, requests, resource_type as subject, tags, union};
pub use crate::process::log;

pub mod advice {
    pub use crate::aws::cloud_control::status::{by_answer as code_of, code};
    pub use crate::diagnostics::hints::CHECK_NETWORK;
    pub use crate::lifecycle::advice::*;
}

pub mod baseline {
    pub use crate::state::{
        element_matching as partners, import as projection, interrupted_update as unsure, write_only as hidden, *,
    };
}

pub mod checkpoint {
    pub use crate::state::checkpoint::*;
    pub use crate::state_keys::{IMPORTED, INPUTS};
}

pub mod cloud {
    pub use crate::aws::cloud_control::{classify as answer, *};
}

pub mod equality {
    pub use crate::compare::{
        equivalence as meaning, hints as leaf, input_context as written, scalars as printed, transforms as rewrites, *,
    };
}

pub mod journal {
    pub use crate::aws::journal::{location as place, *};
}
