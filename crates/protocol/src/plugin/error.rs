//! Startup errors.

use std::io;

/// An error starting a plugin.
#[derive(Debug, thiserror::Error)]
pub enum PluginError {
    /// The address could not be bound.
    #[error("cannot listen on {address}: {source}; check PULUMI_PLUGIN_LISTEN_ADDRESS")]
    Listen {
        /// The address that was tried.
        address: String,
        /// The underlying error.
        source: io::Error,
    },
    /// The port could not be announced.
    #[error("cannot print the port on stdout: {source}")]
    Announce {
        /// The underlying error.
        source: io::Error,
    },
    /// Signal handlers could not be installed.
    #[error("cannot handle signals: {source}")]
    Signals {
        /// The underlying error.
        source: io::Error,
    },
    /// The runtime could not be started.
    #[error("cannot start the runtime: {source}")]
    Runtime {
        /// The underlying error.
        source: io::Error,
    },
}
