//! Sends the reads that the converter describes as data. It parses their responses itself.

use serde_json::{Map as JsonMap, Value as Json};

use super::Services;
use super::client::Request;
use super::endpoint::query_string;
use crate::cloud_control::api::RequestError;
use crate::partition::Partition;
use crate::service_table::Service;

/// The way in which a service takes the parameters of a read.
#[derive(Debug, Clone, Copy)]
pub enum Encoding<'a> {
    /// A form, with this API version.
    Query(&'a str),
    /// A JSON body, with this prefix of `X-Amz-Target`.
    Json(&'a str),
    /// The query string of a GET request for this path.
    Get(&'a str),
}

impl Services {
    /// Returns the body of the response.
    pub(crate) async fn read(
        &self,
        (service, action): (Service, &'static str),
        region: &str,
        encoding: Encoding<'_>,
        parameters: &JsonMap<String, Json>,
    ) -> Result<Vec<u8>, RequestError> {
        let request = self.request(service, action, service.signing_region(region));
        let text = |value: &Json| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let pairs: Vec<_> = parameters.iter().map(|(name, value)| (name.as_str(), text(value))).collect();
        let pairs = pairs.iter().map(|(name, value)| (*name, value.as_str()));
        let request = match encoding {
            Encoding::Query(version) => {
                let body = query_string([("Action", action), ("Version", version)].into_iter().chain(pairs));
                Request { body: body.into(), ..request }
                    .with_header("content-type", "application/x-www-form-urlencoded")
            }
            Encoding::Json(prefix) => Request { body: Json::Object(parameters.clone()).to_string().into(), ..request }
                .with_header("content-type", "application/x-amz-json-1.1")
                .with_header("x-amz-target", format!("{prefix}.{action}")),
            Encoding::Get(path) => {
                Request { method: "GET", path: format!("{path}?{}", query_string(pairs)), ..request }
            }
        };
        self.send(request).await.map_err(|error| *error.request)
    }

    /// Whether Cloud Control is redirected to an emulator, but a call to `service` would reach AWS.
    pub(crate) fn leaves_emulator(&self, service: &str) -> bool {
        let is_aws = |url: String| is_aws_url(&url, Partition::of(&self.region));
        self.bypasses_custom_endpoint(service) && !self.urls.get("cloudcontrol").is_some_and(is_aws)
    }
}

/// Whether a custom URL is still one of AWS, as that of a VPC endpoint is.
fn is_aws_url(url: &str, partition: Partition) -> bool {
    let uri = url.parse::<http::Uri>().unwrap_or_default();
    let host = uri.host().unwrap_or_default();
    let domains = [partition.dns_suffix, partition.dual_stack_dns_suffix];
    // An emulator can run behind a load balancer or on an instance, whose hosts are in the same domain.
    host.split('.').any(|label| label.starts_with("cloudcontrolapi"))
        && domains.iter().any(|domain| host.strip_suffix(domain).is_some_and(|rest| rest.ends_with('.')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_hosts_of_cloud_control_count_as_aws() {
        for (url, expected) in [
            ("https://vpce-1-a.cloudcontrolapi.eu-west-1.vpce.amazonaws.com", true),
            ("https://cloudcontrolapi-fips.us-east-1.api.aws:443/", true),
            ("http://emulator-1.eu-west-1.elb.amazonaws.com", false),
            ("http://cloudcontrolapi.amazonaws.com.localhost:4566", false),
            ("http://127.0.0.1:4600", false),
            ("not a URL", false),
        ] {
            assert_eq!(is_aws_url(url, Partition::of("eu-west-1")), expected, "{url}");
        }
    }
}
