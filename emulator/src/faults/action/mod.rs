//! Fault actions and their settings. `stage` defines when each action applies.

mod connection;
mod failure;
mod hook;
mod reads;
mod rejection;
mod timing;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use self::connection::{Hang, Moment, Reset, Truncate, Wait};
pub use self::failure::{Failure, Lie, Named, Part, Remnant};
pub use self::hook::{FailureMode, Hook, HookStatus};
pub use self::reads::{Case, Discarded, Lag, Readback, Recase, Stale};
pub use self::rejection::{CallError, PollError, Throttling};
pub use self::timing::{Class, Slow, Stuck, StuckIn};

/// The fault that a rule injects.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Action {
    /// Rejects the call with ThrottlingException, either always or above a rate.
    Throttle(Throttling),
    /// Rejects the call with the given error.
    Error(CallError),
    /// Accepts a create, update or delete and ends it as FAILED, or fails the handler of a read or list.
    Fail(Failure),
    /// Creates the resource but reports FAILED with AlreadyExists.
    AlreadyExistsLie(Lie),
    /// Hides a successfully created resource from reads for a while.
    NotFoundAfterCreate(Lag),
    /// Returns the previous model for a while after a successful update.
    StaleRead(Stale),
    /// Holds a request in its status until it is released.
    Stuck(Stuck),
    /// Reports SUCCESS for a create or update but ignores some values.
    Drop(Discarded),
    /// Rejects an update whose model contains a value that reads return.
    RejectReadback(Readback),
    /// Returns only the identifier in reads, lists and events.
    Sparse,
    /// Reverses top-level unordered arrays in reads.
    Reorder,
    /// Changes the letter case of strings in reads.
    Recase(Recase),
    /// Runs a hook before the handler. The hook may fail the request.
    Hook(Hook),
    /// Rejects a status poll while the request continues.
    PollError(PollError),
    /// Delays the response.
    Delay(Wait),
    /// Executes the call, sends no response and eventually closes the connection.
    Hang(Hang),
    /// Resets the connection.
    Reset(Reset),
    /// Truncates the response body.
    Truncate(Truncate),
    /// Executes the call twice, like a duplicate delivery, and sends the second response.
    Twice,
    /// Increases the duration of an operation.
    Slow(Slow),
}
