//! The two kinds of lock in a backend: the server's lease, and the lock that the engine takes for one command.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::artifact::digest;

/// A stack name has at most 100 characters.
const MAX_HOST_LENGTH: usize = 40;

/// The holder of an engine's lock.
#[derive(Debug, PartialEq)]
pub(crate) struct Holder {
    pub host: String,
    pub pid: u32,
    /// The Unix time of the lock.
    pub time: i64,
}

/// An engine of this store that is known to have acquired the lock.
#[derive(Serialize, Deserialize)]
pub(crate) struct Acquisition {
    pub host: String,
    pub pid: u32,
    /// The Unix time before the engine's start.
    pub after: i64,
    /// The Unix time of its first event, which it sends under the lock.
    pub before: i64,
}

impl Acquisition {
    /// Containers can share a host name and a process id, but only one of them acquired the lock in this period.
    pub(crate) fn is(&self, holder: &Holder) -> bool {
        self.host == holder.host && self.pid == holder.pid && (self.after..=self.before).contains(&holder.time)
    }
}

/// Returns the locks in an error of the engine, one per line, with their names instead of their URLs.
pub(crate) fn listed_in(message: &str) -> Option<String> {
    let shorten = |line: &str| {
        let (url, holder) = line.rsplit_once(": created by ")?;
        let file = url.split('?').next()?.rsplit_once('/')?.1;
        Some(format!("{}: created by {holder}", file.strip_suffix(".json")?))
    };
    let lines = message.split_once("the stack is currently locked by")?.1.split_once('\n')?.1.trim().lines();
    Some(Vec::from_iter(lines.map(|line| shorten(line).unwrap_or_else(|| line.trim().to_owned()))).join("\n"))
}

/// Parses `NAME: created by USER@HOST (pid N) at TIME`.
pub(crate) fn parse(line: &str) -> Option<(&str, Holder)> {
    let (name, holder) = line.split_once(": created by ").filter(|(name, _)| !name.contains(['/', '\\']))?;
    let (user_and_host, rest) = holder.rsplit_once(" (pid ")?;
    let (pid, time) = rest.split_once(") at ")?;
    let time = OffsetDateTime::parse(time.trim(), &Rfc3339).ok()?.unix_timestamp();
    let host = user_and_host.rsplit_once('@')?.1.to_owned();
    Some((name, Holder { host, pid: pid.parse().ok()?, time }))
}

/// Returns the start of the names of a stack's leases.
pub(crate) fn lease_prefix(stack: &str) -> String {
    format!("{:.12}.", digest([stack]))
}

/// Returns a name that is never used again, and that sorts after those of older leases.
pub(crate) fn lease_name(stack: &str, now: OffsetDateTime, host: &str, random: &[u8]) -> String {
    let host = host.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-");
    let milliseconds = now.unix_timestamp_nanos() / 1_000_000;
    format!("{}{milliseconds:013}.{host:.MAX_HOST_LENGTH$}.{:.16}", lease_prefix(stack), hex::encode(random))
}

pub(crate) fn describe_lease(name: &str) -> String {
    let mut parts = name.split('.').skip(1);
    let time = parts.next().and_then(|it| OffsetDateTime::from_unix_timestamp(it.parse::<i64>().ok()? / 1000).ok());
    let Some((time, host)) = time.zip(parts.next()) else { return name.to_owned() };
    let (date, (hour, minute, second)) = (time.date(), time.to_hms());
    format!("{name}: created by a server on {host} at {date}T{hour:02}:{minute:02}:{second:02}Z")
}
