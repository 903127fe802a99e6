//! The HTTP server: start-up, routing and shutdown.

mod admin_routes;
mod builder;
mod http;
mod listener;
mod serve;
mod tls;

use std::net::SocketAddr;
use std::thread::JoinHandle;

use tokio::sync::oneshot;

pub use self::builder::EmulatorBuilder;
use crate::admin::Admin;
use crate::error::EmulatorError;

/// A running emulator, which stops when dropped.
///
/// It has its own threads, so tests can use blocking clients.
#[derive(Debug)]
pub struct Emulator {
    address: SocketAddr,
    scheme: &'static str,
    /// The address of the admin endpoints, if they have a separate port.
    admin_address: Option<SocketAddr>,
    admin: Admin,
    type_count: usize,
    stop: Option<oneshot::Sender<()>>,
    server: Option<JoinHandle<Result<(), String>>>,
}

impl Emulator {
    /// Returns a builder with the embedded schemas, a free port and the default options.
    pub fn builder() -> EmulatorBuilder {
        EmulatorBuilder::default()
    }

    /// Returns the endpoint URL, such as `http://127.0.0.1:PORT`.
    pub fn url(&self) -> String {
        format!("{}://{}", self.scheme, self.address)
    }

    /// Returns the base URL of the admin endpoints, without `/_emu`.
    pub fn admin_url(&self) -> String {
        format!("{}://{}", self.scheme, self.admin_address.unwrap_or(self.address))
    }

    /// The port.
    pub fn port(&self) -> u16 {
        self.address.port()
    }

    /// Returns the in-process admin API.
    pub fn admin(&self) -> Admin {
        self.admin.clone()
    }

    /// Returns the number of resource types loaded at start-up.
    pub fn type_count(&self) -> usize {
        self.type_count
    }

    /// Shuts down gracefully, waiting at most five seconds for open calls. Equivalent to dropping.
    pub fn stop(mut self) {
        // Persistence errors have already been logged and returned to the affected calls.
        let _ = self.end();
    }

    /// Like [`Emulator::stop`], but reports persistence failures.
    ///
    /// # Errors
    ///
    /// [`EmulatorError::Unkept`] if any write to the state directory failed.
    pub fn close(mut self) -> Result<(), EmulatorError> {
        self.end()
    }

    fn end(&mut self) -> Result<(), EmulatorError> {
        if let Some(stop) = self.stop.take() {
            // The server may already have exited.
            let _ = stop.send(());
        }
        match self.server.take().map(JoinHandle::join) {
            None | Some(Ok(Ok(()))) => Ok(()),
            Some(Ok(Err(reason))) => Err(EmulatorError::Unkept { reason }),
            Some(Err(_)) => {
                tracing::error!("the server thread panicked");
                Ok(())
            }
        }
    }
}

impl Drop for Emulator {
    fn drop(&mut self) {
        // See `stop`.
        let _ = self.end();
    }
}
