//! Wraps the SDK's HTTP client to reject oversized, overly nested and HTML responses.

use std::error::Error as StdError;

use aws_smithy_runtime_api::client::http::{
    HttpClient as _, HttpConnector, HttpConnectorFuture, SharedHttpClient, SharedHttpConnector, http_client_fn,
};
use aws_smithy_runtime_api::client::orchestrator::{HttpRequest, HttpResponse};
use aws_smithy_runtime_api::client::result::ConnectorError;
use aws_smithy_types::body::SdkBody;
use aws_smithy_types::byte_stream::ByteStream;
use cfn::json::depth;
use value::MAX_DEPTH;

use crate::causes::{causes, root};
use crate::config;

/// Must leave room for one range of an S3 download (`RANGE_BYTES`). Cloud Control limits models to 256 Ki characters.
const MAX_BODY_BYTES: usize = 16 * 1024 * 1024;

/// A response that was rejected before parsing.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum RejectedResponse {
    /// The body exceeds the size limit.
    #[error("the response is larger than 16 MiB")]
    TooLarge,
    /// The body's JSON is nested too deep.
    #[error("the response is nested deeper than 512 levels")]
    TooDeep,
    /// An HTML page, typically from a proxy or a wrong endpoint.
    #[error("the endpoint returned an HTML page (HTTP status {status}) instead of an AWS response")]
    Html {
        /// HTTP status.
        status: u16,
    },
}

#[derive(Debug, thiserror::Error)]
#[error("cannot reach {endpoint}")]
struct ConnectError {
    /// Scheme, host and port that were tried.
    endpoint: String,
    source: ConnectorError,
}

/// Returns the scheme, host and port of a URI. The other parts may contain secrets.
fn endpoint(uri: &str) -> String {
    let after_scheme = uri.find("://").map_or(0, |at| at + 3);
    let end = uri[after_scheme..].find(['/', '?', '#']).map_or(uri.len(), |at| after_scheme + at);
    config::shown_url(&uri[..end])
}

/// Wraps `inner` so that every response is checked before the SDK parses it.
pub(crate) fn guarded(inner: SharedHttpClient) -> SharedHttpClient {
    http_client_fn(move |settings, components| {
        SharedHttpConnector::new(GuardedConnector(inner.http_connector(settings, components)))
    })
}

#[derive(Debug)]
struct GuardedConnector(SharedHttpConnector);

impl HttpConnector for GuardedConnector {
    fn call(&self, request: HttpRequest) -> HttpConnectorFuture {
        let uri = request.uri().to_owned();
        // Only reads of S3 objects use HEAD or a range.
        let reads_object = request.method() == "HEAD" || request.headers().contains_key("range");
        let response = self.0.call(request);
        HttpConnectorFuture::new(async move {
            match response.await {
                Ok(response) => guard(response, reads_object).await,
                Err(error) if never_connected(&error) => {
                    Err(ConnectorError::io(ConnectError { endpoint: endpoint(&uri), source: error }.into()))
                }
                Err(error) => Err(error),
            }
        })
    }
}

/// Buffers and checks the body. Large S3 objects are read in ranges, so streaming is unnecessary.
async fn guard(mut response: HttpResponse, reads_object: bool) -> Result<HttpResponse, ConnectorError> {
    // An S3 object that is read with HEAD or a range is not parsed, and may well be an HTML page.
    let is_parsed = !(reads_object && response.status().is_success());
    let reject = |error: RejectedResponse| ConnectorError::other(error.into(), None);
    if is_parsed && response.headers().get("content-type").is_some_and(|kind| kind.starts_with("text/html")) {
        return Err(reject(RejectedResponse::Html { status: response.status().as_u16() }));
    }
    let mut stream = ByteStream::new(std::mem::replace(response.body_mut(), SdkBody::taken()));
    let mut body = Vec::new();
    while let Some(chunk) = stream.try_next().await.map_err(|error| ConnectorError::io(error.into()))? {
        if body.len() + chunk.len() > MAX_BODY_BYTES {
            return Err(reject(RejectedResponse::TooLarge));
        }
        body.extend_from_slice(&chunk);
    }
    if is_parsed && body.len() > MAX_DEPTH && matches!(body.first(), Some(b'{' | b'[')) && depth(&body) > MAX_DEPTH {
        return Err(reject(RejectedResponse::TooDeep));
    }
    *response.body_mut() = SdkBody::from(body);
    Ok(response)
}

/// Whether the request failed before it was sent: a DNS, connection or TLS error.
pub(crate) fn never_connected(error: &(dyn StdError + 'static)) -> bool {
    causes(error).any(|cause| {
        if let Some(io) = cause.downcast_ref::<std::io::Error>()
            && matches!(
                io.kind(),
                std::io::ErrorKind::ConnectionRefused
                    | std::io::ErrorKind::HostUnreachable
                    | std::io::ErrorKind::NetworkUnreachable
            )
        {
            return true;
        }
        if cause.downcast_ref::<hyper_util::client::legacy::Error>().is_some_and(|error| error.is_connect()) {
            return true;
        }
        let text = cause.to_string();
        ["dns error", "tcp connect error", "invalid peer certificate", "connect timeout"]
            .iter()
            .any(|pattern| text.contains(pattern))
    })
}

/// Describes a failed request by its innermost cause. A failure to connect names the endpoint, if known.
pub fn describe_transport_error(error: &(dyn StdError + 'static)) -> String {
    let root = root(error);
    match causes(error).find_map(|cause| cause.downcast_ref::<ConnectError>()) {
        Some(ConnectError { endpoint, .. }) => format!("cannot connect to {endpoint}: {root}"),
        None if never_connected(error) => format!("cannot connect to the endpoint: {root}"),
        None => root,
    }
}

#[cfg(test)]
mod tests {
    use super::endpoint;

    #[test]
    fn endpoints_omit_credentials_and_paths() {
        for (uri, expected) in [
            ("https://host:8/path?query", "https://host:8"),
            ("http://user:canary@host:8/", "http://…@host:8"),
            ("http://canary@host", "http://…@host"),
            ("http://host/a@b", "http://host"),
            ("host", "host"),
        ] {
            assert_eq!(endpoint(uri), expected, "{uri}");
        }
    }
}
