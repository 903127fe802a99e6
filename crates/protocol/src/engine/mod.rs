//! Logs messages to the user through the engine, and reads variables from the engine of 2017.

use std::sync::{Arc, OnceLock, PoisonError, RwLock};
use std::time::Duration;

use tonic::transport::Endpoint;

use crate::channel::Channel;
use crate::pulumirpc::engine_client;
use crate::pulumirpc::{LogRequest, LogSeverity};

mod lumi;

const TIMEOUT: Duration = Duration::from_secs(5);

/// A best-effort client for the engine's log service.
///
/// Clones share a lazily opened connection. Messages are dropped if the engine is absent or unresponsive.
#[derive(Debug, Clone, Default)]
pub struct EngineClient {
    engine: Arc<RwLock<Option<Arc<Engine>>>>,
    /// Whether the engine serves `lumirpc.Engine` instead of `pulumirpc.Engine`.
    is_lumi: bool,
}

/// The channel is created lazily because it needs a Tokio runtime.
#[derive(Debug)]
struct Engine {
    address: String,
    channel: OnceLock<Option<Channel>>,
}

impl EngineClient {
    /// A client without an engine.
    pub fn detached() -> Self {
        Self::default()
    }

    /// A client of the engine at `address` (`host:port`).
    pub fn attached(address: &str) -> Self {
        let client = Self::detached();
        client.attach(address);
        client
    }

    /// Switches to the engine at `address`.
    pub fn attach(&self, address: &str) {
        let mut engine = self.engine.write().unwrap_or_else(PoisonError::into_inner);
        if engine.as_ref().is_none_or(|engine| engine.address != address) {
            *engine = Some(Arc::new(Engine { address: address.to_owned(), channel: OnceLock::new() }));
        }
    }

    /// The address of the engine, if there is one.
    pub fn address(&self) -> Option<String> {
        self.current().map(|engine| engine.address.clone())
    }

    /// Logs a message about resource `urn`, which may be empty. An `ephemeral` message appears only in the status line.
    ///
    /// Waits up to five seconds for delivery, so that messages arrive in order and before the RPC's response.
    /// `lumirpc.Engine` receives neither `urn` nor `ephemeral`. Returns whether the engine has received the message.
    pub(crate) async fn log(&self, severity: LogSeverity, urn: &str, message: &str, ephemeral: bool) -> bool {
        let Some(channel) = self.current().and_then(|engine| engine.channel()) else {
            return false;
        };
        if self.is_lumi {
            return lumi::log(channel, severity, message).await;
        }
        let request = LogRequest {
            severity: severity.into(),
            message: message.to_owned(),
            urn: urn.to_owned(),
            stream_id: 0,
            ephemeral,
        };
        let mut client = engine_client::EngineClient::new(channel);
        match tokio::time::timeout(TIMEOUT, client.log(request)).await {
            Ok(Ok(_)) => return true,
            Ok(Err(status)) => tracing::debug!(code = ?status.code(), "failed to log to the engine"),
            Err(_) => tracing::debug!("timed out logging to the engine"),
        }
        false
    }

    /// Logs a debug message.
    pub async fn debug(&self, urn: &str, message: &str) {
        self.log(LogSeverity::Debug, urn, message, false).await;
    }

    /// Logs an informational message.
    pub async fn info(&self, urn: &str, message: &str) {
        self.log(LogSeverity::Info, urn, message, false).await;
    }

    /// Logs a warning. SST prints no message of that severity, so under SST it is sent as `info`, with a prefix.
    pub async fn warning(&self, urn: &str, message: &str) {
        let prefixed = (!self.is_lumi && is_under_sst()).then(|| format!("warning: {message}"));
        let severity = if prefixed.is_some() { LogSeverity::Info } else { LogSeverity::Warning };
        self.log(severity, urn, prefixed.as_deref().unwrap_or(message), false).await;
    }

    /// Logs an error, which does not fail the run by itself. Returns whether the engine has received it.
    pub async fn error(&self, urn: &str, message: &str) -> bool {
        self.log(LogSeverity::Error, urn, message, false).await
    }

    /// Updates the resource's status line.
    pub async fn status(&self, urn: &str, message: &str) {
        self.log(LogSeverity::Info, urn, message, true).await;
    }

    fn current(&self) -> Option<Arc<Engine>> {
        self.engine.read().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl Engine {
    fn channel(&self) -> Option<Channel> {
        self.channel.get_or_init(|| endpoint(&self.address).as_ref().map(Channel::to_engine)).clone()
    }
}

#[allow(clippy::disallowed_methods, reason = "only the plugin's environment shows what displays the engine's log")]
fn is_under_sst() -> bool {
    std::env::var_os("SST_SERVER").is_some_and(|url| !url.is_empty())
}

/// Returns `None` for an invalid address.
pub(crate) fn endpoint(address: &str) -> Option<Endpoint> {
    match Endpoint::from_shared(format!("http://{address}")) {
        Ok(endpoint) => Some(endpoint.connect_timeout(TIMEOUT).tcp_nodelay(true)),
        Err(_) => {
            tracing::warn!(address, "the engine address is not host:port; messages to the engine are dropped");
            None
        }
    }
}
