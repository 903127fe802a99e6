//! The HTTP client of all AWS calls and credential sources, and the retries of a single call.

use std::time::Duration;

pub mod guard;
pub(super) mod retry;
mod system_roots;
pub(super) mod tls;
pub(super) mod transport;
mod untrusted;
pub(super) mod user_agent;

/// The limit for name lookup, TCP, proxy and TLS together. A refused connection or an unknown host fails at once.
pub(super) const CONNECT_TIMEOUT: Duration = Duration::from_secs(30);
