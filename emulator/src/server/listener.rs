//! A listener whose connections can be reset or closed from a request handler.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll, Waker};

use axum::extract::connect_info::Connected;
use axum::serve::IncomingStream;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;

use super::tls::MaybeTls;

/// A TCP listener with optional TLS.
pub(crate) struct Listener {
    pub(crate) listener: TcpListener,
    pub(crate) tls: Option<TlsAcceptor>,
}

impl axum::serve::Listener for Listener {
    type Io = Stream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Stream, SocketAddr) {
        let (socket, address) = axum::serve::Listener::accept(&mut self.listener).await;
        // Each response is a single write, so Nagle's algorithm would only add latency.
        if let Err(error) = socket.set_nodelay(true) {
            tracing::debug!(%error, "failed to set TCP_NODELAY");
        }
        (Stream { socket: MaybeTls::new(socket, self.tls.as_ref()), connection: Connection::default() }, address)
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// A shared handle to one connection, available to handlers as `ConnectInfo<Connection>`.
#[derive(Debug, Clone, Default)]
pub(crate) struct Connection(Arc<Mutex<ConnectionState>>);

#[derive(Debug, Default)]
struct ConnectionState {
    end: Option<Termination>,
    /// Tasks that have polled the stream, to be woken on termination.
    waiting: Vec<Waker>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Termination {
    /// A TCP reset.
    Reset,
    /// An orderly close that discards pending output.
    Close,
}

impl Connection {
    /// Resets the connection, discarding unsent data.
    pub(crate) fn reset(&self) {
        self.terminate(Termination::Reset);
    }

    /// Closes the connection immediately, even in the middle of a response.
    pub(crate) fn close(&self) {
        self.terminate(Termination::Close);
    }

    fn terminate(&self, end: Termination) {
        let mut state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        state.end.get_or_insert(end);
        state.waiting.drain(..).for_each(Waker::wake);
    }

    /// Returns the requested termination, or registers the task to be woken by one.
    fn termination(&self, context: &Context<'_>) -> Option<Termination> {
        let mut state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if state.end.is_none() && !state.waiting.iter().any(|waker| waker.will_wake(context.waker())) {
            state.waiting.push(context.waker().clone());
        }
        state.end
    }
}

impl Connected<IncomingStream<'_, Listener>> for Connection {
    fn connect_info(stream: IncomingStream<'_, Listener>) -> Connection {
        stream.io().connection.clone()
    }
}

/// A stream that its [`Connection`] can terminate.
pub(crate) struct Stream {
    socket: MaybeTls,
    connection: Connection,
}

impl Stream {
    /// Returns an error if termination was requested.
    fn ended(&self, context: &Context<'_>) -> io::Result<()> {
        match self.connection.termination(context) {
            None => Ok(()),
            Some(Termination::Reset) => {
                // A zero linger time turns the close into a reset.
                self.socket.socket().map_or(Ok(()), |socket| socket.set_zero_linger())?;
                Err(ErrorKind::ConnectionReset.into())
            }
            Some(Termination::Close) => Err(ErrorKind::ConnectionAborted.into()),
        }
    }
}

impl AsyncRead for Stream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        self.ended(context)?;
        Pin::new(&mut self.socket).poll_read(context, buffer)
    }
}

impl AsyncWrite for Stream {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        self.ended(context)?;
        Pin::new(&mut self.socket).poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.ended(context)?;
        Pin::new(&mut self.socket).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        // A pending reset must not become an orderly shutdown.
        self.ended(context)?;
        Pin::new(&mut self.socket).poll_shutdown(context)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        self.ended(context)?;
        Pin::new(&mut self.socket).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.socket.is_write_vectored()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use std::io::{Read, Write};

    use axum::extract::ConnectInfo;

    use super::*;

    /// Returns the client's read result when the handler calls `end` before responding.
    fn client_result(end: fn(&Connection)) -> io::Result<usize> {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let address = runtime.block_on(async {
            let listener = Listener { listener: TcpListener::bind("127.0.0.1:0").await.unwrap(), tls: None };
            let address = listener.listener.local_addr().unwrap();
            let router =
                axum::Router::new().fallback(move |ConnectInfo(connection): ConnectInfo<Connection>| async move {
                    end(&connection);
                    std::future::pending::<()>().await;
                });
            let service = router.into_make_service_with_connect_info::<Connection>();
            tokio::spawn(async move { axum::serve(listener, service).await });
            address
        });
        let mut client = std::net::TcpStream::connect(address).unwrap();
        client.write_all(b"GET / HTTP/1.1\r\nhost: x\r\n\r\n").unwrap();
        client.read(&mut [0; 64])
    }

    #[test]
    fn handlers_can_reset_or_close_their_connection() {
        assert_eq!(client_result(Connection::reset).map_err(|error| error.kind()), Err(ErrorKind::ConnectionReset));
        assert_eq!(client_result(Connection::close).map_err(|error| error.kind()), Ok(0));
    }
}
