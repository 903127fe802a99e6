//! Turns signals into the two stages of an interruption.

use anyhow::Result;
use tokio_util::sync::CancellationToken;

/// The first signal cancels `stop`, and the second `abort`. A closed terminal, which may signal twice, only stops.
/// Must be called in a runtime.
#[cfg(unix)]
pub fn install(stop: CancellationToken, abort: CancellationToken) -> Result<()> {
    use tokio::signal::unix::{SignalKind, signal};

    let (mut interrupt, mut terminate) = (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?);
    let mut hangup = signal(SignalKind::hangup())?;
    tokio::spawn(async move {
        loop {
            let may_abort = tokio::select! {
                _ = interrupt.recv() => true,
                _ = terminate.recv() => true,
                _ = hangup.recv() => false,
            };
            if may_abort && stop.is_cancelled() {
                abort.cancel();
            }
            stop.cancel();
        }
    });
    Ok(())
}

#[cfg(not(unix))]
pub fn install(_: CancellationToken, _: CancellationToken) -> Result<()> {
    anyhow::bail!("make live needs a Unix system to clean up after an interruption")
}
