//! The retries of both SSO clients, on a virtual clock. No test here opens a connection.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use aws_smithy_runtime_api::client::http::{HttpConnector, HttpConnectorFuture, SharedHttpConnector, http_client_fn};
use aws_smithy_runtime_api::client::orchestrator::{HttpRequest, HttpResponse};
use aws_smithy_runtime_api::client::result::ConnectorError;
use serde_json::json;

use super::*;
use crate::config;
use crate::identity::resolve::Resolver;
use crate::identity::sources::TIMEOUT;
use crate::identity::{base_config, credentials};

/// With a valid token the first call goes to the portal, and with an expired one to the OIDC service.
const EXPIRIES: [&str; 2] = ["2099-01-01T00:00:00Z", "2020-01-01T00:00:00Z"];

#[derive(Debug, Clone, Copy)]
enum Fault {
    Throttled,
    Denied,
    Unreachable,
}

/// Fails its first calls.
#[derive(Debug, Clone)]
struct Service {
    fault: Fault,
    failures: usize,
    calls: Arc<AtomicUsize>,
}

impl HttpConnector for Service {
    fn call(&self, _: HttpRequest) -> HttpConnectorFuture {
        let (status, body) = match self.fault {
            _ if self.calls.fetch_add(1, Ordering::Relaxed) >= self.failures => {
                let role = json!({"accessKeyId": "sso", "secretAccessKey": "secret"});
                (200_u16, json!({"accessToken": "new", "expiresIn": 3600, "roleCredentials": role}))
            }
            Fault::Throttled => (429, json!({"__type": "TooManyRequestsException"})),
            Fault::Denied => (403, json!({"__type": "AccessDeniedException"})),
            Fault::Unreachable => return HttpConnectorFuture::ready(Err(ConnectorError::io("unknown host".into()))),
        };
        HttpConnectorFuture::ready(Ok(HttpResponse::new(status.try_into().unwrap(), body.to_string().into())))
    }
}

async fn fetch(expiry: &str, fault: Fault, failures: usize, max_attempts: Option<u32>) -> Result<(), String> {
    let home = tempfile::tempdir().unwrap();
    let sso = Sso {
        profile: "dev".to_owned(),
        origin: "the profile dev".to_owned(),
        cache_directory: home.path().join("cache"),
        cache_key: "corp".to_owned(),
        region: "eu-west-1".to_owned(),
        account_id: "1".to_owned(),
        role_name: "deploy".to_owned(),
    };
    let token =
        json!({"accessToken": "a", "expiresAt": expiry, "refreshToken": "r", "clientId": "c", "clientSecret": "s"});
    std::fs::create_dir(&sso.cache_directory).unwrap();
    std::fs::write(sso.path(), token.to_string()).unwrap();

    let environment = |name: &str| (name == "HOME").then(|| home.path().display().to_string());
    let defaults = config::read(&value::Map::new(), &Default::default(), None, &environment).unwrap();
    let configuration = Configuration { max_attempts, ..defaults };
    let service = Service { fault, failures, calls: Arc::default() };
    let client = http_client_fn(move |_, _| SharedHttpConnector::new(service.clone()));
    let shared =
        base_config(&configuration, &Resolver::load(&configuration.connection, &environment), &sso.region, client);

    let result = Box::pin(sso.fetch(&shared, &configuration)).await;
    result.map(drop).map_err(|error| credentials::explain(&error).unwrap().to_string())
}

#[tokio::test(start_paused = true)]
async fn throttling_is_retried_up_to_max_retries() {
    for expiry in EXPIRIES {
        assert_eq!(fetch(expiry, Fault::Throttled, 6, None).await, Ok(()));
        assert!(fetch(expiry, Fault::Throttled, 2, Some(2)).await.is_err());
    }
}

#[tokio::test(start_paused = true)]
async fn lasting_throttling_is_reported_before_the_fetch_times_out() {
    for expiry in EXPIRIES {
        let result = tokio::time::timeout(TIMEOUT, fetch(expiry, Fault::Throttled, usize::MAX, None)).await;
        let error = result.unwrap().unwrap_err();
        assert!(error.contains("AWS returned TooManyRequestsException") && error.contains(TRY_AGAIN), "{error}");
    }
}

#[tokio::test(start_paused = true)]
async fn wrong_region_fails_in_seconds_and_a_rejection_is_final() {
    for expiry in EXPIRIES {
        let unreachable = fetch(expiry, Fault::Unreachable, usize::MAX, None);
        let error = tokio::time::timeout(Duration::from_secs(8), unreachable).await.unwrap().unwrap_err();
        assert!(error.contains(CHECK_NETWORK), "{error}");

        assert!(fetch(expiry, Fault::Denied, 1, None).await.unwrap_err().contains("AccessDeniedException"));
    }
}
