//! Custom endpoint URLs from the configuration, the environment and the profile.
//!
//! A URL in the configuration is used as given, also with FIPS or dual-stack. Variables and profiles name a service by
//! its SDK ID, as in `AWS_ENDPOINT_URL_EVENTBRIDGE` and `AWS_ENDPOINT_URL_CLOUDWATCH_LOGS`.

use std::collections::BTreeMap;

use aws_types::service_config::{LoadServiceConfig, ServiceConfigKey};

use super::Resolver;
use crate::config::{Endpoints, SERVICES};
use crate::service_table::Service;

/// The custom URL of each service that has one.
#[derive(Debug, Clone)]
pub(crate) struct ServiceUrls(BTreeMap<&'static str, String>);

impl Resolver<'_> {
    /// The custom URL for services that have none of their own.
    pub(crate) fn base_url(&self) -> Option<String> {
        self.setting("endpoint_url").filter(|_| !self.ignores_endpoints())
    }

    /// The custom URLs of all services; `configured` takes precedence.
    pub(crate) fn service_urls(&self, configured: &Endpoints) -> ServiceUrls {
        let url = |name: &'static str| {
            // The services with an SDK client are named by their SDK IDs.
            let sdk_ids = Service::named(name).map_or(std::slice::from_ref(&name), |service| service.sdk_ids());
            Some((name, configured.get(name).map(str::to_owned).or_else(|| self.service_url(sdk_ids))?))
        };
        ServiceUrls(SERVICES.into_iter().chain(Service::ALL.map(Service::name)).filter_map(url).collect())
    }

    fn service_url(&self, sdk_ids: &[&str]) -> Option<String> {
        let keys = || sdk_ids.iter().map(|id| id.replace(' ', "_"));
        let services = self.profile().and_then(|profile| self.profiles.section("services", profile.get("services")?));
        keys()
            .find_map(|key| self.variable(&format!("AWS_ENDPOINT_URL_{}", key.to_uppercase())))
            .or_else(|| self.variable("AWS_ENDPOINT_URL"))
            .or_else(|| keys().find_map(|key| services?.owned(&format!("{key}.endpoint_url"))))
            .or_else(|| self.base_url())
            .filter(|_| !self.ignores_endpoints())
    }

    fn ignores_endpoints(&self) -> bool {
        self.is_enabled("ignore_configured_endpoint_urls")
    }
}

impl ServiceUrls {
    pub(crate) fn get(&self, service: &str) -> Option<String> {
        self.0.get(service).cloned()
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &str> {
        self.0.values().map(String::as_str)
    }
}

impl LoadServiceConfig for ServiceUrls {
    fn load_config(&self, key: ServiceConfigKey<'_>) -> Option<String> {
        self.get(&key.service_id().to_lowercase()).filter(|_| key.profile() == "endpoint_url")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endpoint_variables_can_be_ignored() {
        for (ignore, count) in [("false", 19), ("TRUE", 0)] {
            let environment = |name: &str| match name {
                "AWS_ENDPOINT_URL" | "AWS_ENDPOINT_URL_STS" => Some("http://localhost".to_owned()),
                "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS" => Some(ignore.to_owned()),
                _ => None,
            };
            let resolver = Resolver { environment: &environment, profiles: Default::default(), selection: None };
            assert_eq!(resolver.service_urls(&Endpoints::default()).0.len(), count);
            assert_eq!(resolver.base_url().is_some(), count > 0);
        }
    }

    #[test]
    fn variables_are_named_after_the_sdk_id() {
        for (service, variables, expected) in [
            ("logs", ["", "_LOGS", "_CLOUDWATCH_LOGS"].as_slice(), "_CLOUDWATCH_LOGS"),
            ("logs", &["", "_LOGS"], "_LOGS"),
            ("secretsmanager", &["", "_SECRETSMANAGER", "_SECRETS_MANAGER"], "_SECRETS_MANAGER"),
            ("sso oidc", &["", "_SSO", "_SSO_OIDC"], "_SSO_OIDC"),
            ("sqs", &["", "_LOGS"], ""),
        ] {
            let environment = |name: &str| {
                let suffix = name.strip_prefix("AWS_ENDPOINT_URL").filter(|suffix| variables.contains(suffix))?;
                Some(format!("http://localhost/{suffix}"))
            };
            let resolver = Resolver { environment: &environment, profiles: Default::default(), selection: None };
            let url = resolver.service_urls(&Endpoints::default()).get(service);
            assert_eq!(url, Some(format!("http://localhost/{expected}")), "{service}");
        }
    }
}
