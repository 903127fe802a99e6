//! The locks that the engine reports in a backend, and the records that identify their holders.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

/// The longest time from an engine's start to its lock. It rules out a later process with the same id.
const MAX_STARTUP_SECONDS: i64 = 120;

/// An engine that this store started, or the holder of a lock.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Process {
    pub host: String,
    pub pid: u32,
    /// The Unix time of the engine's start, or of the lock.
    pub time: i64,
}

impl Process {
    pub(crate) fn is_holder(&self, lock: &Self) -> bool {
        let is_soon_after = (0..=MAX_STARTUP_SECONDS).contains(&lock.time.saturating_sub(self.time));
        self.host == lock.host && self.pid == lock.pid && is_soon_after
    }
}

/// Returns the lines of the engine's error that describe locks.
pub(super) fn listed_in(message: &str) -> Option<&str> {
    Some(message.split_once("the stack is currently locked by")?.1.split_once('\n')?.1.trim())
}

/// Parses `URL: created by USER@HOST (pid N) at TIME` to the lock's file name and its holder.
pub(crate) fn parse(line: &str) -> Option<(&str, Process)> {
    let (url, holder) = line.rsplit_once(": created by ")?;
    let (user_and_host, rest) = holder.rsplit_once(" (pid ")?;
    let (pid, time) = rest.split_once(") at ")?;
    let time = OffsetDateTime::parse(time.trim(), &Rfc3339).ok()?.unix_timestamp();
    let host = user_and_host.rsplit_once('@')?.1.to_owned();
    Some((url.split('?').next()?.rsplit_once('/')?.1, Process { host, pid: pid.parse().ok()?, time }))
}
