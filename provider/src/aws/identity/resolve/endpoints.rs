//! Custom endpoint URLs from the configuration, the environment and the profile.

use std::collections::BTreeMap;

use aws_types::service_config::{LoadServiceConfig, ServiceConfigKey};

use super::Resolver;
use crate::config::{Endpoints, SERVICES};
use crate::model::existence::StampCall;

/// The services that [`SERVICES`], whose length is released, lacks.
const LOOKUP_SERVICES: [&str; 2] = ["ecr", "secretsmanager"];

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
        let url = |service| configured.get(service).map(str::to_owned).or_else(|| self.service_url(service));
        let services = SERVICES.into_iter().chain(LOOKUP_SERVICES).chain(StampCall::services());
        ServiceUrls(services.filter_map(|service| Some((service, url(service)?))).collect())
    }

    fn service_url(&self, service: &str) -> Option<String> {
        // Variables and profiles use the service's SDK ID, such as `Secrets Manager`.
        let service =
            if service == "secretsmanager" { "secrets_manager".to_owned() } else { service.replace(' ', "_") };
        let services = self.profile().and_then(|profile| self.profiles.section("services", profile.get("services")?));
        self.variable(&format!("AWS_ENDPOINT_URL_{}", service.to_uppercase()))
            .or_else(|| self.variable("AWS_ENDPOINT_URL"))
            .or_else(|| services?.owned(&format!("{service}.endpoint_url")))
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
        for (ignore, count) in
            [("false", SERVICES.len() + LOOKUP_SERVICES.len() + StampCall::services().count()), ("TRUE", 0)]
        {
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
}
