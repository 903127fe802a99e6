//! The HTTP client of all AWS calls and credential sources.
//!
//! It is assembled from hyper's parts because the SDK's client can neither skip certificate verification nor use a SOCKS
//! proxy or Go's proxy exemptions.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::http::{self, HttpConnectorFuture, SharedHttpClient, SharedHttpConnector};
use aws_smithy_runtime_api::client::orchestrator::{HttpRequest, HttpResponse};
use aws_smithy_runtime_api::client::result::ConnectorError;
use aws_smithy_types::body::SdkBody;
use hyper::body::Incoming;
use hyper::header::PROXY_AUTHORIZATION;
use hyper::rt::{Read, ReadBufCursor, Write};
use hyper::{Request, Response, Uri};
use hyper_rustls::HttpsConnector;
use hyper_util::client::legacy::connect::proxy::{SocksV5, Tunnel};
use hyper_util::client::legacy::connect::{Connected, Connection, HttpConnector, capture_connection};
use hyper_util::client::legacy::{self, Client};
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rustls::ClientConfig;
use tower_service::Service;

use super::tls::Trust;
use super::{CONNECT_TIMEOUT, untrusted};
use crate::causes::{causes, root};
use crate::identity::Proxies;

const TCP_KEEPALIVE: Duration = Duration::from_secs(30);

/// An HTTP/1.1 client. Clones share the connection pool.
#[derive(Debug, Clone)]
pub(crate) struct Transport {
    /// Cloning the client itself would copy its settings for every request.
    client: Arc<Client<Connector, SdkBody>>,
    proxies: Arc<Proxies>,
}

impl Transport {
    pub(crate) fn new(trust: Trust, proxies: Proxies) -> Self {
        let proxies = Arc::new(proxies);
        let connector = Connector { tls: Arc::new(trust.into_client_config()), proxies: proxies.clone() };
        let client = Client::builder(TokioExecutor::new()).pool_timer(TokioTimer::new()).build(connector);
        Self { client: Arc::new(client), proxies }
    }

    /// This client in the form that the SDK takes.
    pub(crate) fn sdk_client(&self) -> SharedHttpClient {
        let transport = self.clone();
        http::http_client_fn(move |settings, _| {
            SharedHttpConnector::new(SdkAdapter { transport: transport.clone(), read_timeout: settings.read_timeout() })
        })
    }

    pub(crate) async fn send(&self, mut request: Request<SdkBody>) -> Result<Response<Incoming>, ConnectorError> {
        // For HTTPS, the proxy's credentials go in the CONNECT request and must not reach the server.
        if request.uri().scheme_str() == Some("http")
            && let Some(authorization) =
                self.proxies.select(request.uri()).and_then(|proxy| proxy.basic_auth().cloned())
        {
            request.headers_mut().insert(PROXY_AUTHORIZATION, authorization);
        }
        self.client.request(request).await.map_err(classify)
    }

    /// Like [`Self::send`], with a limit that starts when the connection is open.
    async fn send_within(
        &self,
        mut request: Request<SdkBody>,
        limit: Duration,
    ) -> Result<Response<Incoming>, ConnectorError> {
        let mut connection = capture_connection(&mut request);
        let deadline = async {
            drop(connection.wait_for_connection_metadata().await);
            tokio::time::sleep(limit).await;
        };
        tokio::select! {
            response = self.send(request) => response,
            () = deadline => Err(ConnectorError::timeout("timed out".into())),
        }
    }
}

#[derive(Debug, Clone)]
struct SdkAdapter {
    transport: Transport,
    read_timeout: Option<Duration>,
}

impl http::HttpConnector for SdkAdapter {
    fn call(&self, request: HttpRequest) -> HttpConnectorFuture {
        let Self { transport, read_timeout } = self.clone();
        HttpConnectorFuture::new(async move {
            let request = request.try_into_http1x().map_err(|error| ConnectorError::user(error.into()))?;
            let response = match read_timeout {
                Some(limit) => transport.send_within(request, limit).await?,
                None => transport.send(request).await?,
            };
            let response = response.map(SdkBody::from_body_1_x);
            HttpResponse::try_from(response).map_err(|error| ConnectorError::other(error.into(), None))
        })
    }
}

/// The SDK retries I/O errors. An invalid request, or a response that is not HTTP, would fail again.
fn classify(error: legacy::Error) -> ConnectorError {
    let protocol_error = causes(&error).find_map(|cause| cause.downcast_ref::<hyper::Error>());
    if error.is_connect() || protocol_error.is_some_and(|error| !error.is_parse() && !error.is_user()) {
        ConnectorError::io(error.into())
    } else {
        ConnectorError::other(error.into(), None)
    }
}

/// Opens connections, directly or through a proxy.
#[derive(Clone)]
struct Connector {
    tls: Arc<ClientConfig>,
    proxies: Arc<Proxies>,
}

impl Connector {
    async fn connect(&self, uri: Uri) -> Result<Stream, BoxError> {
        let mut tcp = HttpConnector::new();
        tcp.enforce_http(false);
        tcp.set_nodelay(true);
        // The addresses of a host share this time, so that one which drops packets does not use it all.
        tcp.set_connect_timeout(Some(CONNECT_TIMEOUT));
        tcp.set_keepalive(Some(TCP_KEEPALIVE));
        let Some(proxy) = self.proxies.select(&uri) else {
            return Ok(Stream::new(self.with_tls(tcp).call(uri).await?));
        };
        let is_https = uri.scheme_str() == Some("https");
        if matches!(proxy.uri().scheme_str(), Some("socks5" | "socks5h")) {
            let mut socks = SocksV5::new(with_default_port(proxy.uri(), 1080)?, tcp);
            if let Some((user, password)) = proxy.raw_auth() {
                socks = socks.with_auth(user.to_owned(), password.to_owned());
            }
            let uri = with_default_port(&uri, if is_https { 443 } else { 80 })?;
            Ok(Stream::new(self.with_tls(socks).call(uri).await?))
        } else if is_https {
            let mut tunnel = Tunnel::new(proxy.uri().clone(), self.with_tls(tcp));
            if let Some(authorization) = proxy.basic_auth() {
                tunnel = tunnel.with_auth(authorization.clone());
            }
            Ok(Stream::new(self.with_tls(tunnel).call(uri).await?))
        } else {
            let io = self.with_tls(tcp).call(proxy.uri().clone()).await?;
            Ok(Stream { is_forward_proxy: true, ..Stream::new(io) })
        }
    }

    /// Adds TLS to the connections that `inner` opens for `https` URIs.
    fn with_tls<C>(&self, inner: C) -> HttpsConnector<C> {
        HttpsConnector::from((inner, self.tls.clone()))
    }

    /// Names the settings that may have caused a failed connection.
    fn explain(&self, uri: &Uri, error: BoxError) -> BoxError {
        if let Some(explanation) = untrusted::explain(&*error) {
            explanation.into()
        } else if let Some(proxy) = self.proxies.select(uri) {
            format!("{} (through the proxy {})", root(&*error), proxy.uri()).into()
        } else {
            error
        }
    }
}

fn is_timeout(error: &(dyn std::error::Error + 'static)) -> bool {
    causes(error).filter_map(|cause| cause.downcast_ref::<io::Error>()).any(|io| io.kind() == io::ErrorKind::TimedOut)
}

fn with_default_port(uri: &Uri, port: u16) -> Result<Uri, BoxError> {
    let (scheme, host) = (uri.scheme_str().unwrap_or_default(), uri.host().unwrap_or_default());
    Ok(format!("{scheme}://{host}:{}", uri.port_u16().unwrap_or(port)).parse()?)
}

impl Service<Uri> for Connector {
    type Response = Stream;
    type Error = BoxError;
    type Future = Pin<Box<dyn Future<Output = Result<Stream, BoxError>> + Send>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), BoxError>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, uri: Uri) -> Self::Future {
        let connector = self.clone();
        Box::pin(async move {
            let result = tokio::time::timeout(CONNECT_TIMEOUT, connector.connect(uri.clone())).await;
            let error = match result {
                Ok(Ok(stream)) => return Ok(stream),
                Ok(Err(error)) if !is_timeout(&*error) => error,
                _ => "connect timeout".into(),
            };
            Err(connector.explain(&uri, error))
        })
    }
}

trait Io: Read + Write + Send {}
impl<T: Read + Write + Send> Io for T {}

/// An open connection of any kind.
struct Stream {
    io: Pin<Box<dyn Io>>,
    /// Requests to a forward proxy carry an absolute URI.
    is_forward_proxy: bool,
}

impl Stream {
    fn new(io: impl Io + 'static) -> Self {
        Self { io: Box::pin(io), is_forward_proxy: false }
    }
}

impl Connection for Stream {
    fn connected(&self) -> Connected {
        Connected::new().proxy(self.is_forward_proxy)
    }
}

impl Read for Stream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: ReadBufCursor<'_>,
    ) -> Poll<io::Result<()>> {
        self.io.as_mut().poll_read(context, buffer)
    }
}

impl Write for Stream {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, buffer: &[u8]) -> Poll<io::Result<usize>> {
        self.io.as_mut().poll_write(context, buffer)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.io.as_mut().poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.io.as_mut().poll_shutdown(context)
    }
}

#[cfg(test)]
mod tests;
