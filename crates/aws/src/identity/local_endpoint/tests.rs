//! No test here opens a connection: the transport only records its calls.

use std::pin::Pin;
use std::sync::Mutex;

use aws_smithy_runtime_api::client::result::ConnectorError;

use super::*;
use crate::service_table::{Service, Variant};

/// Records warnings and requests in their order.
#[derive(Debug, Clone, Default)]
struct Events(Arc<Mutex<Vec<String>>>);

impl Notices for Events {
    fn show<'a>(&'a self, _: NoticeKind, _: &'a str, text: &'a str) -> Pin<Box<dyn Future<Output = ()> + Send + 'a>> {
        Box::pin(async move {
            tokio::task::yield_now().await;
            self.0.lock().unwrap().push(text.to_owned());
        })
    }
}

impl HttpConnector for Events {
    fn call(&self, _: HttpRequest) -> HttpConnectorFuture {
        self.0.lock().unwrap().push("request".to_owned());
        HttpConnectorFuture::ready(Err(ConnectorError::user("not sent".into())))
    }
}

fn warning(custom_hosts: &[&str]) -> AwsWarning {
    let custom_hosts = custom_hosts.iter().map(|host| (*host).to_owned()).collect();
    AwsWarning { custom_hosts, notices: OnceLock::new(), shown: OnceCell::new() }
}

#[tokio::test]
async fn one_warning_precedes_all_requests_to_aws() {
    let events = Events::default();
    let warning = Arc::new(warning(&["localhost"]));
    warning.send_to(Arc::new(events.clone()));
    let watched = Watched { inner: SharedHttpConnector::new(events.clone()), warning };
    let send = async |url: &str| watched.call(HttpRequest::get(url).unwrap()).await.unwrap_err();
    send("http://localhost:4600/").await;
    tokio::join!(send("https://ssm.eu-west-1.amazonaws.com/"), send("https://ec2.eu-west-1.amazonaws.com/"));
    let events = events.0.lock().unwrap();
    assert!(events[1].contains("requests to ssm go to AWS; add `ssm` to"), "{events:?}");
    assert_eq!(*events, ["request", &events[1], "request", "request"]);
}

#[test]
fn default_endpoints_of_all_services_are_recognized() {
    let warning = warning(&["sts.eu-west-1.amazonaws.com", "s3.example.com"]);
    for service in Service::ALL {
        for (region, enabled) in [("us-east-1", false), ("us-east-1", true), ("cn-north-1", false)] {
            let url = service.default_url(region, Variant { fips: enabled, dual_stack: enabled });
            assert_eq!(warning.service_in_aws(&url), Some(service.name()), "{url}");
        }
    }
    for (url, expected) in [
        ("https://sts.us-east-1.amazonaws.com/", Some("sts")),
        ("https://portal.sso.us-east-1.amazonaws.com/federation", Some("sso")),
        ("https://oidc.us-east-1.amazonaws.com/token", Some("ssooidc")),
        ("https://logs.s3.us-east-1.amazonaws.com/key", Some("s3")),
        ("https://sts.eu-west-1.amazonaws.com/", None),
        ("https://logs.s3.example.com/key", None),
    ] {
        assert_eq!(warning.service_in_aws(url), expected, "{url}");
    }
}

#[test]
fn endpoints_that_lead_to_aws_are_not_local() {
    for (url, expected) in [
        ("http://emulator.example.com:4600", true),
        ("https://u:p@127.0.0.1:4600/path", true),
        ("https://[::1]:4600", true),
        ("https://172.17.0.2", true),
        ("https://emulator:4600", true),
        ("https://host.docker.internal", true),
        ("https://localhost.localstack.cloud:4566", true),
        ("https://vpce-1.cloudcontrolapi.eu-west-1.vpce.amazonaws.com", false),
        ("https://gateway.example.com", false),
    ] {
        assert_eq!(is_local(url), expected, "{url}");
    }
}
