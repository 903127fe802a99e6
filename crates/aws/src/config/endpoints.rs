//! Parses `endpoints`: a list of objects on an explicit provider, a single object in stack configuration.
//!
//! Services without an entry fall back to `AWS_ENDPOINT_URL_<SERVICE>`, `AWS_ENDPOINT_URL` and the profile.

use std::collections::BTreeMap;

use lifecycle::diagnostics::closest;
use value::{Map, Value};

use super::ConfigError;
use super::parse::Reader;

/// Endpoint URLs by lower-cased service identifier, for example `cloudcontrol`, `sts`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Endpoints(BTreeMap<String, String>);

impl Endpoints {
    /// The URL configured for `service` (lower case), if any.
    pub fn get(&self, service: &str) -> Option<&str> {
        self.0.get(service).map(String::as_str)
    }

    /// The identifiers of the services that have a URL.
    pub(super) fn services(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// Reads both shapes; later list elements win over earlier ones.
    pub(super) fn read(reader: &Reader<'_>) -> Result<Self, ConfigError> {
        let mut endpoints = Self::default();
        match reader.compound("endpoints", "a map of services to URLs, or a list of such maps")? {
            None => {}
            Some(Value::Object(object)) => endpoints.merge(&object)?,
            Some(Value::Array(items)) => {
                for item in &items {
                    match item.unsecret() {
                        Value::Object(object) => endpoints.merge(object)?,
                        Value::Null => {}
                        _ => return Err(shape_error("expected a list of maps of services to URLs")),
                    }
                }
            }
            Some(_) => return Err(shape_error("expected a map of services to URLs, or a list of such maps")),
        }
        Ok(endpoints)
    }

    fn merge(&mut self, object: &Map) -> Result<(), ConfigError> {
        for (service, url) in Reader::nested(object, "endpoints").entries() {
            match url {
                Value::Null => {}
                Value::String(url) if url.is_empty() => {}
                Value::String(url) => {
                    let id = service_id(service)?;
                    if SERVICES.contains(&id.as_str()) {
                        check_url(service, url)?;
                    }
                    self.0.insert(id, url.clone());
                }
                Value::Unknown(_) => return Err(ConfigError::Unknown { key: format!("endpoints.{service}") }),
                _ => return Err(shape_error(&format!("the URL of {service} must be a string"))),
            }
        }
        Ok(())
    }
}

/// The SDK identifiers of the services for which an invalid endpoint is an error. The provider calls further services,
/// whose endpoints can be configured too; an invalid one causes a warning.
pub const SERVICES: [&str; 9] =
    ["cloudcontrol", "cloudformation", "ec2", "lambda", "s3", "ssm", "sso", "sso oidc", "sts"];

/// Normalizes a service name. Other services are accepted, because tools share endpoint lists. A likely typo is
/// rejected, because ignoring it would send requests to AWS.
fn service_id(service: &str) -> Result<String, ConfigError> {
    let lower = service.to_lowercase();
    match lower.as_str() {
        "cloudcontrolapi" => return Ok("cloudcontrol".to_owned()),
        "ssooidc" | "sso-oidc" | "sso_oidc" => return Ok("sso oidc".to_owned()),
        _ => {}
    }
    // Short names are similar by coincidence: `sns` is not a typo of `sts`.
    let long_names = SERVICES.into_iter().filter(|name| name.len() > 4 && *name != lower);
    match closest(&lower, long_names) {
        Some(suggestion) if !SERVICES.contains(&lower.as_str()) => {
            Err(shape_error(&format!("unknown service {service:?}; did you mean {suggestion:?}?")))
        }
        _ => Ok(lower),
    }
}

/// Returns the URL with its user name and password redacted.
pub fn shown_url(url: &str) -> String {
    let Some((scheme, rest)) = url.split_once("//") else { return url.to_owned() };
    let end = rest.find(['/', '?', '#']).unwrap_or(rest.len());
    match rest[..end].rfind('@') {
        Some(at) => format!("{scheme}//…{}", &rest[at..]),
        None => url.to_owned(),
    }
}

/// Validates the scheme, host and port.
fn check_url(service: &str, url: &str) -> Result<(), ConfigError> {
    let Some(problem) = url_problem(url) else { return Ok(()) };

    // An invalid URL has no reliable end of its password, as in `https://u:pa/ss@host`, so the last `@` counts.
    let shown = match url.rsplit_once('@') {
        Some((before, host)) => format!("{}…@{host}", before.find("://").map_or("", |at| &before[..at + 3])),
        None => url.to_owned(),
    };
    Err(shape_error(&format!("the URL of {service}, {shown:?}, {problem}")))
}

/// The defect of a URL's scheme, host or port, as a clause that follows the URL in a message.
pub(super) fn url_problem(url: &str) -> Option<&'static str> {
    let lower = url.to_ascii_lowercase();
    let Some(rest) = lower.strip_prefix("http://").or_else(|| lower.strip_prefix("https://")) else {
        return Some("must start with http:// or https://");
    };
    if !url.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Some("contains an invalid character");
    }
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let host_and_port = authority.rsplit('@').next().unwrap_or_default();
    let (host, port) = match host_and_port.strip_prefix('[') {
        Some(address) => address.split_once(']').unwrap_or_default(),
        None => host_and_port.split_at(host_and_port.find(':').unwrap_or(host_and_port.len())),
    };
    match port.strip_prefix(':') {
        _ if host.is_empty() => Some("has no host"),
        None if port.is_empty() => None,
        Some(port) if port.is_empty() || port.parse::<u16>().is_ok() => None,
        _ => Some("has an invalid port; expected 0 to 65535"),
    }
}

fn shape_error(reason: &str) -> ConfigError {
    ConfigError::Shape { key: "endpoints".to_owned(), reason: reason.to_owned() }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)] // a failed unwrap is the test's failure
    use super::*;

    fn read(json: &str, as_text: bool) -> Result<Endpoints, String> {
        let value = if as_text {
            Value::String(json.to_owned())
        } else {
            value::json::from_json(&serde_json::from_str(json).unwrap())
        };
        let values = Map::from([("endpoints".to_owned(), value)]);
        Endpoints::read(&Reader::new(&values)).map_err(|error| error.to_string())
    }

    #[test]
    fn url_passwords_are_redacted() {
        for url in ["htp://u:canary@host", "http://u:canary@", "https://u:canary@/x@y", "https://u:x/canary@host"] {
            let error = read(&format!(r#"{{"sts":"{url}"}}"#), true).unwrap_err();
            assert!(!error.contains("canary") && error.contains("//…@"), "{error}");
        }
    }

    #[test]
    fn objects_and_lists_are_read_typed_or_as_json() {
        for json in [
            r#"{"STS":"http://a","cloudcontrol":"http://b","ssm":""}"#,
            r#"[{"sts":"http://x"},{"Sts":"http://a","ssm":null},{"cloudControl":"http://b"}]"#,
        ] {
            for as_text in [true, false] {
                let found = read(json, as_text).unwrap();
                assert_eq!(found.get("sts"), Some("http://a"), "{json}");
                assert_eq!(found.get("cloudcontrol"), Some("http://b"), "{json}");
                assert_eq!(found.get("ssm"), None, "{json}");
            }
        }
        assert_eq!(read("null", true).unwrap(), Endpoints::default());
    }

    #[test]
    fn endpoints_of_other_services_are_ignored() {
        let found =
            read(r#"{"sns":"http://a","dynamodb":"http://b","cloudcontrolapi":"http://[::1]:8"}"#, true).unwrap();
        assert_eq!(found.get("sts"), None);
        assert_eq!(found.get("cloudcontrol"), Some("http://[::1]:8"));
    }

    #[test]
    fn invalid_endpoints_are_rejected() {
        for (json, expected) in [
            ("7", "expected a map of services to URLs, or a list of such maps"),
            ("[7]", "expected a list of maps of services to URLs"),
            (r#"{"sts":7}"#, "the URL of sts must be a string"),
            (r#"{"sts":"http://"}"#, "the URL of sts, \"http://\", has no host"),
            (
                r#"{"sts":"http://host:port"}"#,
                "the URL of sts, \"http://host:port\", has an invalid port; expected 0 to 65535",
            ),
            (
                r#"{"sts":"http://[::1]:99999"}"#,
                "the URL of sts, \"http://[::1]:99999\", has an invalid port; expected 0 to 65535",
            ),
            (
                r#"{"sts":"http://[::1]x"}"#,
                "the URL of sts, \"http://[::1]x\", has an invalid port; expected 0 to 65535",
            ),
            (r#"{"sts":"http://host/a b"}"#, "the URL of sts, \"http://host/a b\", contains an invalid character"),
            (r#"{"sts":"http://[::1"}"#, "the URL of sts, \"http://[::1\", has no host"),
            (r#"{"clodcontrol":"http://a"}"#, "unknown service \"clodcontrol\"; did you mean \"cloudcontrol\"?"),
            (r#"{"sts":"host:1"}"#, "the URL of sts, \"host:1\", must start with http:// or https://"),
        ] {
            let expected = format!("invalid config value for 'endpoints': {expected}");
            assert_eq!(read(json, true).unwrap_err(), expected, "{json}");
        }
    }
}
