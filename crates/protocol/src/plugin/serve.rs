//! The gRPC server loop.
//!
//! Uses hyper directly, because tonic's transport layers cost 8% of an empty call's instructions and a plugin needs
//! none of them. When a caller's deadline expires, it resets the stream, which drops the handler.

use std::convert::Infallible;
use std::time::Duration;

use hyper::server::conn::http2;
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::graceful::GracefulShutdown;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tonic::body::Body;
use tonic::codegen::{Service, http};

use super::Access;
use super::listen::{Listener, Stream};
use crate::MAX_MESSAGE_BYTES;
use crate::pulumirpc::resource_provider_server::{ResourceProvider, ResourceProviderServer};

/// Grace period for in-flight calls at shutdown. The engine kills a plugin after five seconds.
pub(crate) const GRACE: Duration = Duration::from_millis(2500);

/// Delay after a failed accept, which usually means that file descriptors ran out.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);

/// The outcome of a graceful shutdown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Drained {
    /// All calls completed.
    Completely,
    /// Calls were still running after [`GRACE`].
    Partly,
}

/// A generated gRPC server, optionally wrapped in middleware. It must handle unknown paths itself.
pub trait GrpcService:
    Service<http::Request<Body>, Response = http::Response<Body>, Error = Infallible, Future: Send> + Clone + Send + 'static
{
}

impl<S> GrpcService for S where
    S: Service<http::Request<Body>, Response = http::Response<Body>, Error = Infallible, Future: Send>
        + Clone
        + Send
        + 'static
{
}

trait Io: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Io for T {}

/// The service of a resource provider, with the message limits of the protocol.
pub fn resource_provider<P: ResourceProvider>(provider: P) -> ResourceProviderServer<P> {
    ResourceProviderServer::new(provider)
        .max_decoding_message_size(MAX_MESSAGE_BYTES)
        .max_encoding_message_size(MAX_MESSAGE_BYTES)
}

/// Serves until `shutdown` is cancelled, then waits up to [`GRACE`] for in-flight calls.
///
/// Long-running handlers should also watch `shutdown`.
pub async fn serve(listener: TcpListener, service: impl GrpcService, shutdown: CancellationToken) -> Drained {
    serve_restricted(listener.into(), Access::ANYONE, service, shutdown).await
}

/// Like [`serve()`], but rejects the callers that `access` does not accept.
pub async fn serve_restricted(
    listener: Listener,
    access: Access,
    service: impl GrpcService,
    shutdown: CancellationToken,
) -> Drained {
    let mut builder = http2::Builder::new(TokioExecutor::new());
    // The engine limits concurrency itself and ignores the date header.
    builder.timer(TokioTimer::new()).max_concurrent_streams(None).auto_date_header(false);
    let graceful = GracefulShutdown::new();
    loop {
        let accepted = tokio::select! {
            () = shutdown.cancelled() => break,
            accepted = listener.accept() => accepted,
        };
        let stream = match accepted {
            Ok(stream) => stream,
            Err(error) => {
                tracing::debug!(%error, "a connection was not accepted");
                sleep(ACCEPT_PAUSE).await;
                continue;
            }
        };
        let (builder, watcher) = (builder.clone(), graceful.watcher());
        let (service, access) = (service.clone(), access.clone());
        tokio::spawn(async move {
            let access = access.of_connection(&stream).await;
            let stream: Box<dyn Io> = match stream {
                Stream::Tcp(stream) => Box::new(stream),
                #[cfg(unix)]
                Stream::Unix(stream) => {
                    let (reader, writer) = stream.into_split();
                    Box::new(tokio::io::join(super::authority::PlainAuthority::new(reader), writer))
                }
            };
            let service = service_fn(move |request: http::Request<_>| {
                let call = access.check(request.headers()).map(|()| service.clone().call(request.map(Body::new)));
                async move {
                    match call {
                        Ok(call) => call.await,
                        Err(status) => Ok(status.into_http()),
                    }
                }
            });
            if let Err(error) = watcher.watch(builder.serve_connection(TokioIo::new(stream), service)).await {
                tracing::debug!(%error, "a connection ended early");
            }
        });
    }
    // Close the listener so that new connections fail immediately.
    drop(listener);
    match timeout(GRACE, graceful.shutdown()).await {
        Ok(()) => Drained::Completely,
        Err(_) => Drained::Partly,
    }
}
