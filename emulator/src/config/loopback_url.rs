//! URLs that Lambda function rules may call. Only loopback addresses are allowed.

use std::net::{IpAddr, Ipv4Addr};

use axum::http::Uri;

/// The URL path prefix of Lambda functions.
pub(crate) const FUNCTIONS_PATH: &str = "/2015-03-31/functions/";

/// The error for a rule that forwards to one of the emulator's own functions.
pub(crate) const FORWARD_LOOP_MESSAGE: &str =
    "forward: cannot forward to a function of this emulator; define the behavior with a rule instead";

/// An HTTP URL on the loopback interface.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct LoopbackUrl {
    pub(crate) uri: Uri,
    pub(crate) address: IpAddr,
    pub(crate) port: u16,
}

impl std::fmt::Display for LoopbackUrl {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&redacted(&self.uri))
    }
}

impl LoopbackUrl {
    pub(crate) fn parse(url: &str) -> Result<LoopbackUrl, String> {
        let expected = "expected http://127.0.0.1:PORT/PATH; the emulator calls only loopback addresses";
        let uri: Uri = url.parse().map_err(|_| format!("invalid URL: {expected}"))?;
        let invalid = || format!("{}: {expected}", redacted(&uri));
        if uri.scheme_str() != Some("http") {
            return Err(invalid());
        }
        let address = loopback(uri.host().unwrap_or_default()).ok_or_else(invalid)?;
        let has_port =
            uri.authority().is_some_and(|authority| !authority.as_str().ends_with(uri.host().unwrap_or_default()));
        let port = if has_port { uri.port_u16().filter(|port| *port > 0).ok_or_else(invalid)? } else { 80 };
        Ok(LoopbackUrl { port, address, uri })
    }

    /// Whether the URL points to a function of the emulator on `own_port`.
    pub(crate) fn is_function_of(&self, own_port: Option<u16>) -> bool {
        own_port == Some(self.port) && self.uri.path().starts_with(FUNCTIONS_PATH)
    }
}

/// Formats a URL for messages, omitting user information and the query, which is a credential in presigned URLs.
pub(crate) fn redacted(uri: &Uri) -> String {
    let Some(scheme) = uri.scheme_str() else { return "a URL without a scheme".to_owned() };
    let port = uri.port_u16().map(|port| format!(":{port}")).unwrap_or_default();
    format!("{scheme}://{}{port}{}", uri.host().unwrap_or_default(), uri.path())
}

/// Resolves a host to a loopback address without using DNS.
pub(crate) fn loopback(host: &str) -> Option<IpAddr> {
    if host.eq_ignore_ascii_case("localhost") || host.to_ascii_lowercase().ends_with(".localhost") {
        return Some(Ipv4Addr::LOCALHOST.into());
    }
    let address: IpAddr = host.trim_start_matches('[').trim_end_matches(']').parse().ok()?;
    address.is_loopback().then_some(address)
}
