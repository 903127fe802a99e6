//! The in-memory state of one engine run. A provider that engines attach to serves one run after another.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock, PoisonError, RwLock};
use std::time::Duration;

use aws::cloud_control::notices::Once;
use aws::journal::{location, warned};
use tokio::net::TcpStream;
use tokio_util::sync::CancellationToken;

use super::{Provider, configured};
use crate::claims::Fact;
use crate::functions::SecretResults;
use crate::list::Sessions;
use crate::packages::Packages;
use crate::process::engine::{self, Features};
use crate::registry::Registry;
use crate::stack::Memory;

/// Windows takes two seconds to reject a connection.
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);

/// Everything that must not outlive a run. A call that is still winding down may hold an ended one.
#[derive(Default)]
pub(super) struct Run {
    /// Stops the run's calls on Cancel, on shutdown, or when its engine is found to have exited.
    pub(super) operations: CancellationToken,
    pub(super) configured: configured::Slot,
    pub(super) packages: Packages,
    pub(super) registry: Arc<Registry>,
    /// Whether the SDK is newer than this provider, so that the state may have inputs that only the registry knows.
    pub(super) has_newer_sdk: AtomicBool,
    /// What CheckConfig has read of the refresh by an earlier process.
    pub(super) refreshed: OnceLock<Vec<Fact>>,
    pub(super) once: Arc<Once>,
    pub(super) memory: Memory,
    pub(super) list_sessions: Sessions,
    pub(super) secret_results: SecretResults,
    /// Set by Attach: this process then stands for every plugin instance that the engine needs.
    pub(super) is_attached: AtomicBool,
    /// See [`crate::process::engine::Features`].
    pub(super) has_recent_handshake: AtomicBool,
}

/// A shared handle to the latest run.
#[derive(Clone)]
pub(super) struct CurrentRun(Arc<RwLock<Arc<Run>>>);

impl Run {
    fn new(shutdown: &CancellationToken) -> Arc<Self> {
        Arc::new(Self { operations: shutdown.child_token(), ..Self::default() })
    }
}

impl CurrentRun {
    pub(super) fn new(shutdown: &CancellationToken) -> Self {
        Self(Arc::new(RwLock::new(Run::new(shutdown))))
    }

    pub(super) fn get(&self) -> Arc<Run> {
        self.0.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Starts a new run, unless a concurrent call has already replaced `ended`.
    fn replace(&self, ended: &Arc<Run>, shutdown: &CancellationToken) {
        let mut current = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if Arc::ptr_eq(&current, ended) {
            *current = Run::new(shutdown);
        }
    }
}

impl Provider {
    pub(super) fn run(&self) -> Arc<Run> {
        self.current_run.get()
    }

    /// Handles Handshake and Attach, which start a new run if the last one has ended.
    ///
    /// They end a run only if its engine has exited: one engine repeats them for each provider resource and each schema
    /// that it loads, and a second engine must not change the region under the first.
    pub(super) async fn connect_engine(&self, address: &str) {
        let run = self.run();
        // An engine that was killed, or is older than 3.231, has sent no Cancel.
        if let Some(previous) = self.engine.address().filter(|previous| !address.is_empty() && previous != address)
            && !run.operations.is_cancelled()
            && run.configured.get().is_some()
            && has_exited(&previous).await
        {
            run.operations.cancel();
        }
        if run.operations.is_cancelled() && !self.shutdown.is_cancelled() {
            // The journal's file stays locked while anything holds it, and the next run could not take it over.
            if let Some(configured) = run.configured.get() {
                self.inflight.release_records(&configured.records);
            }
            self.current_run.replace(&run, &self.shutdown);
        }
        if !address.is_empty() {
            self.engine.attach(address);
        }
    }

    /// Warns once per run if the engine turns the protections off. Without a journal, each process of the run warns.
    pub(super) async fn warn_about_engine(&self, sends_provider_id: bool) {
        let Some(address) = self.engine.address() else { return };
        let run = self.run();
        let features =
            Features { sends_provider_id, has_recent_handshake: run.has_recent_handshake.load(Ordering::Relaxed) };
        let mut warnings = engine::warnings(features.is_too_old(&self.variables), &self.variables);
        warnings.retain(|warning| run.once.is_new(warning));
        if warnings.is_empty() {
            return;
        }
        let folder = location::folder(&self.variables);
        let is_first = move || folder.is_none_or(|folder| warned::is_first(&folder, &address));
        if tokio::task::spawn_blocking(is_first).await.unwrap_or(true) {
            self.warn("", &warnings).await;
        }
    }
}

async fn has_exited(engine: &str) -> bool {
    let connection = tokio::time::timeout(PROBE_TIMEOUT, TcpStream::connect(engine)).await;
    matches!(connection, Ok(Err(error)) if error.kind() == std::io::ErrorKind::ConnectionRefused)
}
