//! Selects connection faults.

use super::rules::evaluate;
use super::{ConnectionFault, Subject};
use crate::engine::store::Txn;
use crate::faults::action::{Action, Moment};
use crate::faults::stage::Stage;

/// Evaluates the connection rules for a call before it executes.
pub(crate) fn connection_fault(txn: &mut Txn<'_>, subject: &Subject<'_>) -> Option<ConnectionFault> {
    let fired = evaluate(txn, Stage::Connection, subject).pop()?;
    match fired.then {
        Action::Delay(wait) => Some(ConnectionFault::Delay(wait.lasting.0)),
        Action::Hang(hang) => Some(ConnectionFault::Hang(hang.lasting.0)),
        Action::Reset(reset) => Some(match reset.when {
            Moment::Before => ConnectionFault::Reset,
            Moment::After => ConnectionFault::ResetAfter,
        }),
        Action::Truncate(truncate) => Some(ConnectionFault::Truncate { bytes: truncate.bytes }),
        Action::Twice => Some(ConnectionFault::Twice),
        _ => None,
    }
}
