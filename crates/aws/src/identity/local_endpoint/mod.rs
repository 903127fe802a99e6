//! Warns before the first request that goes to AWS although Cloud Control has a local endpoint, such as an emulator.

use std::net::IpAddr;
use std::sync::{Arc, OnceLock};

use aws_smithy_runtime_api::client::http::{
    HttpClient as _, HttpConnector, HttpConnectorFuture, SharedHttpClient, SharedHttpConnector, http_client_fn,
};
use aws_smithy_runtime_api::client::orchestrator::HttpRequest;
use tokio::sync::OnceCell;

use super::ServiceUrls;
use crate::cloud_control::notices::{NoticeKind, Notices};
use crate::config::CALLED_SERVICES;

/// The state of the warning, which all clients of a session share.
pub(super) struct AwsWarning {
    /// The hosts of the custom URLs. One in AWS is the user's choice, and causes no warning.
    custom_hosts: Vec<String>,
    /// Without a receiver, the warning is logged.
    notices: OnceLock<Arc<dyn Notices>>,
    shown: OnceCell<()>,
}

impl AwsWarning {
    /// Returns `None` unless Cloud Control has a local endpoint.
    pub(super) fn new(urls: &ServiceUrls) -> Option<Arc<Self>> {
        if !is_local(&urls.get("cloudcontrol")?.to_lowercase()) {
            return None;
        }
        let custom_hosts = urls.all().map(|url| host(url).to_lowercase()).collect();
        Some(Arc::new(Self { custom_hosts, notices: OnceLock::new(), shown: OnceCell::new() }))
    }

    pub(super) fn send_to(&self, notices: Arc<dyn Notices>) {
        self.notices.get_or_init(|| notices);
    }

    /// Wraps `inner` so that requests to AWS wait until the warning has been shown.
    pub(super) fn watch(self: Arc<Self>, inner: SharedHttpClient) -> SharedHttpClient {
        http_client_fn(move |settings, components| {
            let inner = inner.http_connector(settings, components);
            SharedHttpConnector::new(Watched { inner, warning: self.clone() })
        })
    }

    /// The service's name in `endpoints`, if `url` is its default endpoint.
    fn service_in_aws(&self, url: &str) -> Option<&'static str> {
        if is_local(url) {
            return None;
        }
        let host = host(url).to_lowercase();
        let is_below = |custom: &String| {
            host.strip_suffix(custom.as_str()).is_some_and(|bucket| bucket.is_empty() || bucket.ends_with('.'))
        };
        if self.custom_hosts.iter().any(is_below) {
            return None;
        }
        // From the right, because a bucket's name can be that of a service.
        host.rsplit('.').find_map(|label| match label.trim_end_matches("-fips") {
            "oidc" => Some("ssooidc"),
            label => CALLED_SERVICES.into_iter().find(|service| *service == label),
        })
    }

    async fn show(&self, service: &str) {
        let message = format!(
            "Cloud Control has a local endpoint, but requests to {service} go to AWS; add `{service}` to \
             `aws-native:endpoints`, or set AWS_ENDPOINT_URL for all services"
        );
        match self.notices.get() {
            Some(notices) => notices.show(NoticeKind::Warning, "", &message).await,
            None => tracing::warn!("{message}"),
        }
    }
}

/// The hosts may be secret.
impl std::fmt::Debug for AwsWarning {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("AwsWarning").finish_non_exhaustive()
    }
}

#[derive(Debug, Clone)]
struct Watched {
    inner: SharedHttpConnector,
    warning: Arc<AwsWarning>,
}

impl HttpConnector for Watched {
    fn call(&self, request: HttpRequest) -> HttpConnectorFuture {
        let Some(service) = self.warning.service_in_aws(request.uri()) else { return self.inner.call(request) };
        let Self { inner, warning } = self.clone();
        HttpConnectorFuture::new(async move {
            warning.shown.get_or_init(|| warning.show(service)).await;
            inner.call(request).await
        })
    }
}

fn host(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let address = authority.rsplit('@').next().unwrap_or_default();
    match address.strip_prefix('[') {
        Some(address) => address.split(']').next().unwrap_or_default(),
        None => address.split(':').next().unwrap_or_default(),
    }
}

/// Whether a URL is on this machine or its network, or lacks TLS. A VPC endpoint or a public gateway leads to AWS.
fn is_local(url: &str) -> bool {
    if url.starts_with("http://") {
        return true;
    }
    let host = host(url);
    match host.parse() {
        Ok(IpAddr::V4(address)) => address.is_loopback() || address.is_private() || address.is_unspecified(),
        Ok(IpAddr::V6(address)) => address.is_loopback() || address.is_unique_local(),
        Err(_) => {
            !host.contains('.')
                || host.split('.').any(|label| label == "localhost")
                || [".internal", ".local", ".test"].iter().any(|domain| host.ends_with(domain))
        }
    }
}

#[cfg(test)]
mod tests;
