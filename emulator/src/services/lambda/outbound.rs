//! Outbound HTTP calls from Lambda functions to local programs and to the emulator itself.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::{HeaderMap, Method, Request, Uri};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;

use crate::config::loopback_url::{LoopbackUrl, loopback, redacted};
use crate::engine::core::Core;
use crate::services::Dispatch;
use crate::wire;
use crate::wire::host;

/// Lambda's maximum running time, measured in real time.
const FORWARD_TIMEOUT: Duration = Duration::from_secs(900);

const MAX_PAYLOAD_BYTES: usize = 6 << 20;

#[derive(Debug)]
pub(super) struct OutboundResponse {
    pub(super) status: u16,
    pub(super) headers: HeaderMap,
    pub(super) body: Vec<u8>,
}

/// Sends a request to a local program.
pub(super) async fn call(
    target: &LoopbackUrl,
    method: Method,
    headers: &[(&str, &str)],
    body: Vec<u8>,
) -> Result<OutboundResponse, String> {
    let describe = |error: &dyn std::fmt::Display| format!("{target}: {error}");
    let work = async {
        let stream = TcpStream::connect((target.address, target.port)).await.map_err(|error| describe(&error))?;
        let connection = hyper::client::conn::http1::handshake::<_, Body>(TokioIo::new(stream)).await;
        let (mut sender, connection) = connection.map_err(|error| describe(&error))?;

        let path = target.uri.path_and_query().map_or("/", |path| path.as_str());
        let authority = target.uri.authority().map_or("", |authority| authority.as_str());
        let mut request = Request::builder().method(method).uri(path).header("host", authority);
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        if body.is_empty() {
            // hyper omits this header for an empty body, but some servers require it.
            request = request.header("content-length", "0");
        }
        let request = request.body(Body::from(body)).map_err(|error| describe(&error))?;

        let response = async {
            let response = sender.send_request(request).await.map_err(|error| describe(&error))?;
            let (parts, body) = response.into_parts();
            let body = wire::body::read_within(Body::new(body), MAX_PAYLOAD_BYTES, MAX_PAYLOAD_BYTES * 2).await;
            let body = body.map_err(|_| describe(&"the response is incomplete or too large"))?;
            Ok(OutboundResponse { status: parts.status.as_u16(), headers: parts.headers, body })
        };
        tokio::pin!(response);
        // Drive the connection only while waiting for the response.
        tokio::select! {
            response = &mut response => response,
            ended = connection => match ended {
                Ok(()) => response.await,
                Err(error) => Err(describe(&error)),
            },
        }
    };

    tokio::time::timeout(FORWARD_TIMEOUT, work).await.map_err(|_| describe(&"timed out"))?
}

/// Sends a PUT. URLs of the emulator or of S3, including `*.localhost` on any port, are handled in process; any other
/// must be on the loopback interface.
pub(super) async fn put(core: &Arc<Core>, dispatch: Dispatch, url: &str, body: Vec<u8>) -> Result<(), String> {
    let uri: Uri = url.parse().map_err(|_| "invalid URL".to_owned())?;
    let redacted_url = redacted(&uri);
    let authority = uri.authority().map_or("", |authority| authority.as_str());
    let is_own = loopback(uri.host().unwrap_or_default()).is_some() && uri.port_u16() == core.port();
    let (status, text) = if is_own || host::parse(authority).service.as_deref() == Some("s3") {
        let path = uri.path_and_query().map_or("/", |path| path.as_str());
        let request = Request::builder().method(Method::PUT).uri(path).header("host", authority).body(());
        let (parts, ()) = request.map_err(|error| format!("{redacted_url}: {error}"))?.into_parts();
        let response = dispatch(Arc::clone(core), parts, body).await;
        (response.status, response.body)
    } else {
        let response = call(&LoopbackUrl::parse(url)?, Method::PUT, &[("content-type", "")], body).await?;
        (response.status, response.body)
    };
    if (200..300).contains(&status) {
        return Ok(());
    }
    Err(format!("PUT {redacted_url} returned HTTP {status}: {}", String::from_utf8_lossy(&text)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_loopback_hosts_are_allowed() {
        for (host, expected) in [
            ("127.0.0.1", true),
            ("127.1.2.3", true),
            ("[::1]", true),
            ("localhost", true),
            ("bucket.LOCALHOST", true),
            ("10.0.0.1", false),
            ("example.com", false),
            ("", false),
        ] {
            assert_eq!(loopback(host).is_some(), expected, "{host}");
        }
        for url in ["http://localhost:99999/", "http://localhost:0/", "http://localhost:/", "http://127.0.0.1:x/"] {
            assert!(LoopbackUrl::parse(url).is_err(), "{url}");
        }
        let is_own = |url: &str| LoopbackUrl::parse(url).map(|target| target.is_function_of(Some(90)));
        assert_eq!(is_own("http://localhost:90/2015-03-31/functions/f/invocations"), Ok(true));
        assert_eq!(is_own("http://localhost:91/2015-03-31/functions/f/invocations"), Ok(false));
        assert_eq!(is_own("http://localhost:90/other"), Ok(false));
        assert_eq!(LoopbackUrl::parse("http://localhost/").map(|target| target.port), Ok(80));
        assert_eq!(LoopbackUrl::parse("http://[::1]:90/a?b").map(|target| target.port), Ok(90));
    }

    #[tokio::test]
    async fn errors_redact_url_secrets() {
        let hint = "expected http://127.0.0.1:PORT/PATH; the emulator calls only loopback addresses";
        for (url, expected) in [
            ("https://h.example.com/x?X-Amz-Signature=canary", format!("https://h.example.com/x: {hint}")),
            ("http://me:canary@h.example.com:90/x", format!("http://h.example.com:90/x: {hint}")),
            ("/x?X-Amz-Signature=canary", format!("a URL without a scheme: {hint}")),
            ("http://h.example.com/ x?X-Amz-Signature=canary", format!("invalid URL: {hint}")),
        ] {
            assert_eq!(LoopbackUrl::parse(url).map(drop), Err(expected), "{url}");
        }
        // Bind and release a port, so that connecting to it fails.
        let port =
            std::net::TcpListener::bind("127.0.0.1:0").and_then(|free| free.local_addr()).map_or(1, |at| at.port());
        let target = LoopbackUrl::parse(&format!("http://127.0.0.1:{port}/x?X-Amz-Signature=canary"));
        let error = match target {
            Ok(target) => call(&target, Method::PUT, &[], Vec::new()).await.map(drop),
            Err(reason) => Err(reason),
        };
        let error = error.err().unwrap_or_default();
        assert!(error.starts_with(&format!("http://127.0.0.1:{port}/x: ")) && !error.contains("canary"), "{error}");
    }
}
