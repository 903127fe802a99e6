//! Runs each request that touches a program on its own thread.
//!
//! The thread may block, has a stack for the deepest allowed document, and isolates panics.
//! The main thread keeps driving all connections.
//! Nothing is cached between requests, and the working directory never changes.

use tokio::runtime::Handle;
use tokio::sync::oneshot;
use tonic::Status;

pub(crate) const STACK_BYTES: usize = 64 << 20;

/// Runs `work` to completion. Dropping the returned future cancels it at its next await.
pub(crate) async fn run<T: Send + 'static>(work: impl AsyncFnOnce() -> T + Send + 'static) -> Result<T, Status> {
    let (mut sender, receiver) = oneshot::channel();
    let runtime = Handle::current();
    std::thread::Builder::new().stack_size(STACK_BYTES).spawn(move || {
        runtime.block_on(async {
            tokio::select! {
                result = work() => drop(sender.send(result)),
                () = sender.closed() => {}
            }
        });
    })?;
    receiver.await.map_err(|_| Status::internal("pulumi-language-yaml hit a bug; please report it with the program"))
}

/// Blocks a worker until the main thread has run `future`, so that synchronous code can load schemas on demand.
pub(super) fn wait<T: Send + 'static>(
    future: impl Future<Output = Result<T, Status>> + Send + 'static,
) -> Result<T, Status> {
    let (sender, receiver) = std::sync::mpsc::channel();
    tokio::spawn(async move { sender.send(future.await) });
    receiver.recv().unwrap_or_else(|_| Err(Status::cancelled("the host is shutting down")))
}
