//! Proxy selection by the rules of Go's `net/http`.
//!
//! Lower-case names work too, but `ALL_PROXY` is ignored. Requests to loopback addresses are always direct. In
//! `NO_PROXY`, `example.com` matches that domain and its subdomains, `.example.com` only the subdomains, and `*` every
//! host.

use std::net::IpAddr;

use hyper::Uri;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use ipnet::IpNet;

use super::first_set;
use crate::config::Environment;

/// `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`.
#[derive(Debug)]
pub(crate) struct Proxies {
    by_scheme: Matcher,
    no_proxy: String,
}

impl Proxies {
    pub(crate) fn from_environment(environment: Environment<'_>) -> Self {
        let variable = |name: &str| first_set(environment, &[name, &name.to_lowercase()]).unwrap_or_default().1;
        let url = |name| normalize_url(variable(name).trim());
        Self {
            by_scheme: Matcher::builder().http(url("HTTP_PROXY")).https(url("HTTPS_PROXY")).build_lossy(),
            no_proxy: variable("NO_PROXY").to_lowercase(),
        }
    }

    /// The proxy for a request, or `None` for a direct connection.
    pub(crate) fn select(&self, uri: &Uri) -> Option<Intercept> {
        let proxy = self.by_scheme.intercept(uri)?;
        let host = uri.host()?.trim_matches(['[', ']']).to_lowercase();
        let port = uri.port_u16().unwrap_or(if uri.scheme_str() == Some("https") { 443 } else { 80 });
        let is_exempt = host == "localhost"
            || address(&host).is_some_and(|address| address.is_loopback())
            || self.no_proxy.split(',').any(|entry| exempts(entry.trim(), &host, port));
        (!is_exempt).then_some(proxy)
    }
}

/// Adds the default scheme and escapes `@` in the user name and password, which Go accepts unescaped.
fn normalize_url(url: &str) -> String {
    let url = url.replacen('@', "%40", url.matches('@').count().saturating_sub(1));
    if url.is_empty() || url.contains("://") { url } else { format!("http://{url}") }
}

fn address(host: &str) -> Option<IpAddr> {
    host.trim_matches(['[', ']']).parse().ok().map(|address: IpAddr| address.to_canonical())
}

/// Whether one entry of `NO_PROXY` covers a destination.
fn exempts(entry: &str, host: &str, port: u16) -> bool {
    if entry == "*" {
        return true;
    }
    if let Ok(network) = entry.parse::<IpNet>() {
        return address(host).is_some_and(|address| network.contains(&address));
    }
    let (name, entry_port) = entry.rsplit_once(':').filter(|_| address(entry).is_none()).unwrap_or((entry, ""));
    if name.is_empty() || !(entry_port.is_empty() || entry_port.parse() == Ok(port)) {
        return false;
    }
    if address(host).is_some() {
        return address(host) == address(name);
    }
    let domain = name.strip_prefix("*.").or_else(|| name.strip_prefix('.')).unwrap_or(name);
    host == name || host.strip_suffix(domain).is_some_and(|subdomain| subdomain.ends_with('.'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_proxy_follows_go() {
        for (no_proxy, url, proxied) in [
            ("", "https://example.test", true),
            ("", "http://example.test", false),
            ("", "https://localhost:1", false),
            ("", "https://127.1.2.3", false),
            ("", "https://[::1]", false),
            ("a, *", "https://192.0.2.1", false),
            ("Example.test", "https://a.example.TEST", false),
            ("example.test", "https://example.test", false),
            ("example.test", "https://anexample.test", true),
            (".example.test", "https://example.test", true),
            ("*.example.test", "https://a.example.test", false),
            ("example.test:443", "https://example.test", false),
            ("example.test:80", "https://example.test", true),
            ("192.0.2.0/24", "https://192.0.2.1", false),
            ("192.0.2.1:8", "https://192.0.2.1:8", false),
            ("2.1", "https://192.0.2.1", true),
            ("2001:db8::1", "https://[2001:db8::1]", false),
            ("[2001:db8::1]:8", "https://[2001:db8::1]:8", false),
            (":443,,", "https://example.test", true),
        ] {
            let proxies = Proxies::from_environment(&|name| match name {
                "https_proxy" | "ALL_PROXY" => Some("proxy.test:3128/".to_owned()),
                "no_proxy" => Some(no_proxy.to_owned()),
                _ => Some(String::new()),
            });
            assert_eq!(proxies.select(&url.parse().unwrap()).is_some(), proxied, "{no_proxy} {url}");
        }
    }
}
