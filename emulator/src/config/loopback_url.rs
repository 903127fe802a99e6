//! URLs that Lambda function rules may call. Only loopback addresses are allowed.

use std::net::{IpAddr, Ipv4Addr};

use axum::http::Uri;

/// Before the name of a function in paths.
pub(crate) const PREFIX: &str = "/2015-03-31/functions/";

/// Why a function is not forwarded to a function.
pub(crate) const LOOP: &str =
    "forward: the functions of this emulator are no program; a rule of its own for the function says what it does";

/// Where on this machine a call goes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Place {
    pub(crate) uri: Uri,
    /// The address without its port.
    pub(crate) address: IpAddr,
    pub(crate) port: u16,
}

/// As [`plain`].
impl std::fmt::Display for Place {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&plain(&self.uri))
    }
}

impl Place {
    /// A URL of this machine.
    ///
    /// # Errors
    ///
    /// That it is none.
    pub(crate) fn parse(url: &str) -> Result<Place, String> {
        let wanted = "http://127.0.0.1:PORT/PATH is wanted; the emulator calls this machine only";
        let uri: Uri = url.parse().map_err(|_| format!("the URL cannot be read: {wanted}"))?;
        let wrong = || format!("{}: {wanted}", plain(&uri));
        if uri.scheme_str() != Some("http") {
            return Err(wrong());
        }
        let address = loopback(uri.host().unwrap_or_default()).ok_or_else(wrong)?;
        let has_port =
            uri.authority().is_some_and(|authority| !authority.as_str().ends_with(uri.host().unwrap_or_default()));
        let port = if has_port { uri.port_u16().filter(|port| *port > 0).ok_or_else(wrong)? } else { 80 };
        Ok(Place { port, address, uri })
    }

    /// Whether a call there is an invocation of a function of the emulator on this port.
    pub(crate) fn is_function_of(&self, own: Option<u16>) -> bool {
        own == Some(self.port) && self.uri.path().starts_with(PREFIX)
    }
}

/// A URL as texts may have it: without the query, which is as good as a password in a presigned one, and without a user.
pub(crate) fn plain(uri: &Uri) -> String {
    let Some(scheme) = uri.scheme_str() else { return "a URL without a scheme".to_owned() };
    let port = uri.port_u16().map(|port| format!(":{port}")).unwrap_or_default();
    format!("{scheme}://{}{port}{}", uri.host().unwrap_or_default(), uri.path())
}

/// The loopback address that a host name stands for.
pub(crate) fn loopback(host: &str) -> Option<IpAddr> {
    if host.eq_ignore_ascii_case("localhost") || host.to_ascii_lowercase().ends_with(".localhost") {
        return Some(Ipv4Addr::LOCALHOST.into());
    }
    let address: IpAddr = host.trim_start_matches('[').trim_end_matches(']').parse().ok()?;
    address.is_loopback().then_some(address)
}
