//! The server loop and graceful shutdown.

use std::sync::Arc;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::Duration;

use tokio::runtime::Runtime;
use tokio::sync::oneshot;

use crate::engine::core::Core;
use crate::server::http;
use crate::server::listener::{Connection, Listener};

/// The time that open connections to the main port get to finish on shutdown.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(4);

/// The additional time that running handlers get before they are abandoned.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_millis(500);

/// The interval at which requests advance while there are subscribers.
const TICK_INTERVAL: Duration = Duration::from_millis(100);

/// Serves until stopped, then drains the connections to the main port.
///
/// The timeout runs on this thread because all runtime workers may be busy.
pub(super) fn run(
    runtime: Runtime,
    listener: Listener,
    admin_listener: Option<Listener>,
    core: &Arc<Core>,
    stopped: oneshot::Receiver<()>,
) {
    if let Some(listener) = admin_listener {
        runtime.spawn(serve(listener, http::admin_router(Arc::clone(core)), Arc::clone(core)));
    }

    let (end, ended) = channel();
    let (router, server_core) = (http::router(Arc::clone(core)), Arc::clone(core));
    runtime.spawn(async move {
        let ticker = tokio::spawn(tick(Arc::clone(&server_core)));
        serve(listener, router, server_core).await;
        ticker.abort();
        // The receiver is gone after the timeout.
        let _ = end.send(());
    });

    // A dropped sender also stops the server.
    let _ = stopped.blocking_recv();
    core.stopping.send_replace(true);
    if ended.recv_timeout(DRAIN_TIMEOUT) == Err(RecvTimeoutError::Timeout) {
        tracing::warn!("closing connections that are still open after {DRAIN_TIMEOUT:?}");
    }
    runtime.shutdown_timeout(SHUTDOWN_TIMEOUT);
}

/// Serves a port until the emulator stops and its connections have ended.
async fn serve(listener: Listener, router: axum::Router, core: Arc<Core>) {
    let mut stopping = core.stopping.subscribe();
    let stop = async move {
        // The sender lives as long as the core.
        let _ = stopping.wait_for(|is_stopping| *is_stopping).await;
    };
    let service = router.into_make_service_with_connect_info::<Connection>();
    if let Err(error) = axum::serve(listener, service).with_graceful_shutdown(stop).await {
        tracing::error!(%error, "the server failed");
    }
}

/// Advances requests periodically, so that subscribers see them finish without polling.
async fn tick(core: Arc<Core>) {
    loop {
        tokio::time::sleep(TICK_INTERVAL).await;
        if core.bus.has_listeners() && core.options.clock.runs() {
            drop(core.txn());
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use std::io::Write;

    use super::*;
    use crate::config::Options;
    use crate::schema::library::SchemaSource;

    #[test]
    fn shutdown_completes_while_all_workers_are_busy() {
        let schemas = SchemaSource::Texts(vec![r#"{"typeName":"A::B::C"}"#.to_owned()]);
        let core = Arc::new(Core::new(&schemas, Options::default()).unwrap());
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
        let (listener, address) = runtime.block_on(async {
            let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
            let address = listener.local_addr().unwrap();
            (Listener { listener, tls: None }, address)
        });
        let (stop, stopped) = oneshot::channel();
        let (done, is_done) = channel();
        let server_core = Arc::clone(&core);
        let held = core.txn();
        std::thread::spawn(move || {
            run(runtime, listener, None, &server_core, stopped);
            done.send(()).unwrap();
        });
        // Block both workers on the state lock.
        let mut streams: Vec<_> = (0..2).map(|_| std::net::TcpStream::connect(address).unwrap()).collect();
        for stream in &mut streams {
            stream.write_all(b"GET /_emu/resources HTTP/1.1\r\nhost: x\r\n\r\n").unwrap();
        }
        let early = is_done.recv_timeout(Duration::from_millis(500));
        assert_eq!(early, Err(RecvTimeoutError::Timeout), "the server must run until it is stopped");
        stop.send(()).unwrap();
        assert_eq!(is_done.recv_timeout(Duration::from_secs(6)), Ok(()));
        drop(held);
    }
}
