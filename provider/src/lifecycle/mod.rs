//! The resource lifecycle as functions over plain values, with one module per operation.

pub mod advice;
mod call;
mod check;
mod converge;
mod create;
mod default_tags;
mod delete;
mod diff;
pub(crate) mod list;
mod read;
mod sides;
mod unreadable;
mod update;

pub use crate::aws::cloud_control::DEFAULT_DEADLINE;
pub use crate::model::requests::{
    AutoNamingSettings, ChangeKind, CheckFailure, CheckRequest, CheckResult, Code, CreateRequest, CreateResult,
    DeleteRequest, DiffRequest, DiffResult, EngineNaming, EngineNamingMode, Failure, ReadFound, ReadRequest,
    ReadResult, Settings, UpdateRequest, UpdateResult,
};
use call::operation;
// Names from the first release. They cannot live in `released.rs`, because this module kept its path.
#[doc(hidden)]
pub use crate::model::requests::{
    CheckResult as CheckAnswer, CreateResult as CreateAnswer, DiffResult as DiffAnswer, ReadResult as ReadAnswer,
    UpdateResult as UpdateAnswer,
};
pub(crate) use call::unconvertible;
pub use check::{Absence, Facts, check, check_with};
pub use create::create;
pub(crate) use create::create_with;
pub use delete::delete;
pub(crate) use delete::delete_with;
pub use diff::diff;
pub(crate) use diff::diff_with;
pub use read::read;
pub(crate) use read::read_with;
pub use update::update;
pub(crate) use update::update_with;
