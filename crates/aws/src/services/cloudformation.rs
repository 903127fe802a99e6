//! Reads stack exports and registry schemas from CloudFormation, and sends the converter's requests to it.

use std::collections::HashSet;

use lifecycle::model::requests::Failure;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::{ServiceError, Services};
use crate::config::Configuration;
use crate::identity::Session;
use crate::service_table::Service;

const VERSION: (&str, &str) = ("Version", "2010-05-15");

#[derive(Deserialize)]
struct Response<T> {
    #[serde(alias = "ListExportsResult", alias = "DescribeTypeResult")]
    result: T,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct ExportsPage {
    #[serde(default)]
    exports: Exports,
    #[serde(default)]
    next_token: String,
}

#[derive(Default, Deserialize)]
struct Exports {
    #[serde(default)]
    member: Vec<Export>,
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
        const ACTION: &str = "ListExports";
        let mut token = String::new();
        let mut seen_tokens = HashSet::new();
        while seen_tokens.insert(token.clone()) {
            let parameters: &[_] = if token.is_empty() { &[VERSION] } else { &[VERSION, ("NextToken", &token)] };
            let request = self.request(Service::CloudFormation, ACTION, &self.region);
            let page = self.query::<Response<ExportsPage>>(request, parameters).await?.result;
            let found = page.exports.member.into_iter().find(|export| export.name == name);
            if found.is_some() || page.next_token.is_empty() {
                return Ok(found.map(|export| export.value));
            }
            token = page.next_token;
        }
        Err(ServiceError::malformed(Service::CloudFormation, ACTION))
    }

    /// Returns the JSON schema of a resource type in the account's registry.
    pub async fn describe_type(&self, type_name: &str) -> Result<String, ServiceError> {
        let request = self.request(Service::CloudFormation, "DescribeType", &self.region);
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
