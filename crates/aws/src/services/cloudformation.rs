//! Reads stack exports and registry schemas from CloudFormation, and sends the converter's requests to it.

use std::collections::HashSet;

use lifecycle::Failure;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::{ServiceError, Services};
use crate::config::Configuration;
use crate::identity::Session;
use crate::rate_limit::DESCRIBE_TYPE;
use crate::service_table::Service;

const VERSION: (&str, &str) = ("Version", "2010-05-15");

#[derive(Deserialize)]
struct Response<T> {
    #[serde(alias = "ListExportsResult", alias = "DescribeTypeResult", alias = "ListTypesResult")]
    result: T,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Page<T> {
    #[serde(default = "Option::default", alias = "Exports", alias = "TypeSummaries")]
    items: Option<Items<T>>,
    #[serde(default)]
    next_token: String,
}

#[derive(Deserialize)]
struct Items<T> {
    #[serde(default = "Vec::new")]
    member: Vec<T>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct TypeSummary {
    type_name: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Export {
    name: String,
    #[serde(default)]
    value: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct TypeDescription {
    schema: String,
}

impl Services {
    /// Searches all pages of exports for a name. Nothing is cached, because the running program may add exports.
    pub async fn find_export(&self, name: &str) -> Result<Option<String>, ServiceError> {
        let mut found = None;
        let visit = |export: Export| {
            found = (export.name == name).then_some(export.value);
            found.is_some()
        };
        self.list_until("ListExports", &[], visit).await?;
        Ok(found)
    }

    /// Returns the names of AWS's own resource types. By default, the API lists only the account's private ones.
    pub async fn list_types(&self) -> Result<Vec<String>, ServiceError> {
        let filters =
            [("Type", "RESOURCE"), ("Visibility", "PUBLIC"), ("Filters.Category", "AWS_TYPES"), ("MaxResults", "100")];
        let mut names = Vec::new();
        let visit = |summary: TypeSummary| {
            names.push(summary.type_name);
            false
        };
        self.list_until("ListTypes", &filters, visit).await?;
        Ok(names)
    }

    /// Passes the items of all pages to `is_last`, until it returns true.
    async fn list_until<T: DeserializeOwned>(
        &self,
        action: &'static str,
        filters: &[(&str, &str)],
        mut is_last: impl FnMut(T) -> bool,
    ) -> Result<(), ServiceError> {
        let mut token = String::new();
        let mut seen_tokens = HashSet::new();
        while seen_tokens.insert(token.clone()) {
            let next = (!token.is_empty()).then_some(("NextToken", token.as_str()));
            let parameters = [&[VERSION], filters, next.as_slice()].concat();
            let request = self.request(Service::CloudFormation, action, &self.region);
            let page = self.query::<Response<Page<T>>>(request, &parameters).await?.result;
            if page.items.into_iter().flat_map(|items| items.member).any(&mut is_last) || page.next_token.is_empty() {
                return Ok(());
            }
            token = page.next_token;
        }
        Err(ServiceError::malformed(Service::CloudFormation, action))
    }

    /// Returns the JSON schema of a resource type in the account's registry.
    pub async fn describe_type(&self, type_name: &str) -> Result<String, ServiceError> {
        let request = self.request(Service::CloudFormation, DESCRIBE_TYPE, &self.region);
        let parameters = [VERSION, ("Type", "RESOURCE"), ("TypeName", type_name)];
        Ok(self.query::<Response<TypeDescription>>(request, &parameters).await?.result.schema)
    }
}

/// Sends CloudFormation requests for the converter, with the provider's credentials, endpoints and retries.
pub struct CloudFormation(Services);

impl CloudFormation {
    /// Creates a client in the region of `session`.
    #[must_use]
    pub fn new(session: &Session, configuration: &Configuration) -> Self {
        Self(Services::new(session, configuration))
    }

    /// Calls `action` and parses the XML response.
    ///
    /// # Errors
    ///
    /// Returns AWS's error after `context`, with a next step.
    pub async fn query<T: DeserializeOwned>(
        &self,
        action: &'static str,
        parameters: &[(&str, &str)],
        context: &str,
    ) -> Result<T, Failure> {
        let request = self.0.request(Service::CloudFormation, action, &self.0.region);
        let parameters = [&[VERSION], parameters].concat();
        self.0.query(request, &parameters).await.map_err(|error| error.into_failure(context))
    }
}
