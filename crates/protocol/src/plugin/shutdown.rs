//! Shutdown triggers: signals and loss of the engine.

use std::time::Duration;

use tokio_util::sync::CancellationToken;
use tonic::Code;

use super::PluginError;
use crate::channel::Channel;
use crate::engine;
use crate::health::HealthCheckRequest;
use crate::health::health_client::HealthClient;

/// The interval between engine health checks.
pub(crate) const HEALTH_INTERVAL: Duration = Duration::from_secs(5 * 60);

const HEALTH_TIMEOUT: Duration = Duration::from_secs(30);

/// Installs handlers that cancel `shutdown` on a termination signal.
///
/// # Errors
///
/// [`PluginError::Signals`] if a handler cannot be installed.
#[cfg(unix)]
pub fn on_signals(shutdown: CancellationToken) -> Result<(), PluginError> {
    use tokio::signal::unix::{SignalKind, signal};

    let to_error = |source| PluginError::Signals { source };
    let mut interrupt = signal(SignalKind::interrupt()).map_err(to_error)?;
    let mut terminate = signal(SignalKind::terminate()).map_err(to_error)?;
    tokio::spawn(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
        shutdown.cancel();
    });
    Ok(())
}

/// Installs handlers that cancel `shutdown` on a termination signal.
///
/// # Errors
///
/// [`PluginError::Signals`] if a handler cannot be installed.
#[cfg(windows)]
pub fn on_signals(shutdown: CancellationToken) -> Result<(), PluginError> {
    use tokio::signal::windows::{ctrl_break, ctrl_c};

    let to_error = |source| PluginError::Signals { source };
    let mut interrupt = ctrl_c().map_err(to_error)?;
    // The engine sends Ctrl+Break, because a plugin has its own process group.
    let mut terminate = ctrl_break().map_err(to_error)?;
    tokio::spawn(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
        shutdown.cancel();
    });
    Ok(())
}

/// Checks the engine's health after each `interval` and returns once the engine is gone.
pub async fn engine_lost(address: &str, interval: Duration) {
    let Some(endpoint) = engine::endpoint(address) else {
        // An invalid address disables monitoring.
        return std::future::pending().await;
    };
    let mut client = HealthClient::new(Channel::to_engine(&endpoint.timeout(HEALTH_TIMEOUT)));
    loop {
        tokio::time::sleep(interval).await;
        match client.check(HealthCheckRequest::default()).await {
            Ok(_) => {}
            // An engine that rejects the call, as after a wrapper has dropped the token, is still running.
            Err(status) if matches!(status.code(), Code::Unimplemented | Code::Unauthenticated) => {}
            Err(status) => {
                tracing::info!(code = ?status.code(), "the engine is gone");
                return;
            }
        }
    }
}
