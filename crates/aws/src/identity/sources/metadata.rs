//! Credentials of the container or the EC2 instance.
//!
//! The Rust SDK's providers are not used because they lack behavior of the Go SDK that deployments rely on: the IMDSv1
//! fallback, container credentials without an expiry, and treating empty variables as unset.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::time::{Duration, UNIX_EPOCH};

use aws_credential_types::{Credentials, provider};
use aws_smithy_types::body::SdkBody;
use http_body_util::{BodyExt as _, Limited};
use hyper::{Method, Request, Uri};
use tokio::sync::Mutex;

use super::document::{Document, MAX_BYTES};
use crate::causes::root;
use crate::config::Secret;
use crate::http::transport::Transport;
use crate::identity::MissingCredentials;
use crate::identity::transient::{failure, is_transient_status};

const ECS_AGENT: IpAddr = IpAddr::V4(Ipv4Addr::new(169, 254, 170, 2));
const EKS_AGENTS: [IpAddr; 2] =
    [IpAddr::V4(Ipv4Addr::new(169, 254, 170, 23)), IpAddr::V6(Ipv6Addr::new(0xfd00, 0xec2, 0, 0, 0, 0, 0, 0x23))];
const RETRY_DELAYS: [Duration; 2] = [Duration::from_millis(200), Duration::from_millis(800)];
const CONTAINER_TIMEOUT: Duration = Duration::from_secs(20);
/// Short, because outside EC2 nothing responds.
const INSTANCE_TIMEOUT: Duration = Duration::from_secs(1);
/// The lifetime given to instance credentials that have expired or have no expiry.
const INSTANCE_GRACE_PERIOD: Duration = Duration::from_mins(5);

/// The credential endpoint of an ECS task, an EKS pod or a local tool.
#[derive(Debug)]
pub(crate) struct Container {
    pub(crate) url: Secret,
    pub(crate) token: Option<Secret>,
    /// Takes precedence over `token`, and is read for each fetch because it is rotated.
    pub(crate) token_file: Option<String>,
}

/// The EC2 instance metadata service.
#[derive(Debug)]
pub(crate) struct Instance {
    url: String,
    requires_token: bool,
    /// The explanation to report if the service has no credentials.
    not_found: MissingCredentials,
    last: Mutex<Option<Credentials>>,
}

struct FetchError {
    reason: String,
    transient: bool,
}

impl From<String> for FetchError {
    fn from(reason: String) -> Self {
        Self { reason, transient: false }
    }
}

impl Container {
    pub(crate) fn ecs_url(path: &str) -> String {
        format!("http://{ECS_AGENT}{path}")
    }

    pub(super) async fn fetch(&self, transport: &Transport) -> provider::Result {
        with_retries(|| self.attempt(transport)).await.map_err(|FetchError { reason, transient }| {
            let what = format!("the container credential endpoint failed: {reason}");
            failure(
                MissingCredentials::new(what, "check the role of the task or pod, and the AWS_CONTAINER_* variables"),
                transient,
            )
        })
    }

    async fn attempt(&self, transport: &Transport) -> Result<Credentials, FetchError> {
        check_host(self.url.expose()).await?;
        let token = match &self.token_file {
            Some(path) => Some(std::fs::read_to_string(path).map_err(|error| format!("{path}: {error}"))?),
            None => self.token.as_ref().map(|token| token.expose().to_owned()),
        };
        let header = token.as_deref().map(|token| ("authorization", token.trim()));
        let body = send(transport, Method::GET, self.url.expose(), header, CONTAINER_TIMEOUT).await?;
        Ok(Document::parse(body.as_bytes())?.credentials("Token")?)
    }
}

/// Rejects a URL that would send the authorization token unencrypted to another machine.
async fn check_host(url: &str) -> Result<(), String> {
    let uri: Uri = url.parse().map_err(|error| root(&error))?;
    if uri.scheme_str() == Some("https") {
        return Ok(());
    }
    let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
    let mut addresses = tokio::net::lookup_host((host, 0)).await.map_err(|error| format!("{host}: {error}"))?;
    let is_local = |address: IpAddr| address.is_loopback() || address == ECS_AGENT || EKS_AGENTS.contains(&address);
    if addresses.all(|address| is_local(address.ip())) {
        return Ok(());
    }
    Err(format!("{host} is not a loopback, ECS or EKS address, so the URL must use https"))
}

impl Instance {
    pub(crate) fn new(url: String, requires_token: bool, not_found: MissingCredentials) -> Self {
        Self { url, requires_token, not_found, last: Mutex::default() }
    }

    /// AWS keeps accepting instance credentials during an outage of the metadata service, so the last ones are reused.
    pub(super) async fn fetch(&self, transport: &Transport) -> provider::Result {
        let mut last = self.last.lock().await;
        let result = with_retries(|| self.attempt(transport)).await.or_else(|error| last.clone().ok_or(error));
        // Not transient: a service that has never responded most likely does not exist on this machine.
        let mut credentials = result.map_err(|FetchError { reason, .. }| {
            failure(MissingCredentials::new(format!("{} ({reason})", self.not_found.what), &self.not_found.next), false)
        })?;
        let now = UNIX_EPOCH + crate::clock::now();
        if credentials.expiry().is_none_or(|expiry| expiry <= now) {
            *credentials.expiry_mut() = Some(now + INSTANCE_GRACE_PERIOD);
        }
        Ok(last.insert(credentials).clone())
    }

    async fn attempt(&self, transport: &Transport) -> Result<Credentials, FetchError> {
        let base = self.url.trim_end_matches('/');
        let ttl = Some(("x-aws-ec2-metadata-token-ttl-seconds", "300"));
        let token = match send(transport, Method::PUT, &format!("{base}/latest/api/token"), ttl, INSTANCE_TIMEOUT).await
        {
            Err(error) if self.requires_token => return Err(error),
            // With a hop limit of 1 the token never reaches a container, and only IMDSv1 works.
            result => result,
        };
        let header = token.as_ref().ok().map(|token| ("x-aws-ec2-metadata-token", token.trim()));
        let url = format!("{base}/latest/meta-data/iam/security-credentials/");
        let roles = send(transport, Method::GET, &url, header, INSTANCE_TIMEOUT).await.map_err(|error| FetchError {
            transient: error.transient || token.as_ref().is_err_and(|error| error.transient),
            ..error
        })?;
        let url = format!("{url}{}", roles.lines().next().unwrap_or_default());
        let body = send(transport, Method::GET, &url, header, INSTANCE_TIMEOUT).await?;
        Ok(Document::parse(body.as_bytes())?.credentials("Token")?)
    }
}

async fn with_retries<F: Future<Output = Result<Credentials, FetchError>>>(attempt: impl Fn() -> F) -> F::Output {
    for delay in RETRY_DELAYS {
        match attempt().await {
            Err(error) if error.transient => tokio::time::sleep(delay).await,
            result => return result,
        }
    }
    attempt().await
}

/// Returns the body of a successful response.
async fn send(
    transport: &Transport,
    method: Method,
    url: &str,
    header: Option<(&str, &str)>,
    timeout: Duration,
) -> Result<String, FetchError> {
    let mut request = Request::builder().method(&method).uri(url);
    for (name, value) in header.into_iter().chain((method == Method::PUT).then_some(("content-length", "0"))) {
        request = request.header(name, value);
    }
    let request = request.body(SdkBody::empty()).map_err(|error| root(&error))?;
    let outage = |reason| FetchError { reason, transient: true };
    let exchange = async {
        let response = transport.send(request).await.map_err(|error| outage(root(&error)))?;
        if !response.status().is_success() {
            let status = response.status().as_u16();
            return Err(FetchError { reason: format!("HTTP status {status}"), transient: is_transient_status(status) });
        }
        let body =
            Limited::new(response.into_body(), MAX_BYTES).collect().await.map_err(|error| outage(root(&*error)))?;
        Ok(String::from_utf8_lossy(&body.to_bytes()).into_owned())
    };
    tokio::time::timeout(timeout, exchange).await.map_err(|_| outage("timed out".to_owned()))?
}

#[cfg(test)]
mod tests {
    /// The hosts are IP literals, so the check opens no socket.
    #[tokio::test]
    async fn container_urls_must_be_local_or_encrypted() {
        for (url, allowed) in [("http://[::1]:1/", true), ("https://192.0.2.1/", true), ("http://192.0.2.1/", false)] {
            assert_eq!(super::check_host(url).await.is_ok(), allowed, "{url}");
        }
    }
}
