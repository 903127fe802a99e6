//! The life cycle of a resource as functions over values; `rpc` converts wire messages to these requests and back.
//!
//! Requests and answers are in [`crate::model::requests`]; each function is in the module of its name. What the functions decide
//! by is in the modules beside this one, as pure rules.

pub mod advice;
mod call;
mod check;
mod converge;
mod create;
mod delete;
mod diff;
pub(crate) mod list;
pub(crate) mod provenance;
mod read;
mod sides;
mod unreadable;
mod update;

pub use crate::aws::cloud_control::DEFAULT_DEADLINE;
pub use crate::model::requests::{
    AutoNamingSettings, ChangeKind, CheckAnswer, CheckFailure, CheckRequest, Code, CreateAnswer, CreateRequest,
    DeleteRequest, DiffAnswer, DiffRequest, EngineNaming, EngineNamingMode, Failure, ReadAnswer, ReadFound,
    ReadRequest, Settings, UpdateAnswer, UpdateRequest,
};
use call::operation;
pub(crate) use call::unconvertible;
pub use check::{Absence, Facts, check, check_with};
pub use create::create;
pub use delete::delete;
pub use diff::diff;
pub use read::read;
pub use update::update;
