//! Lists the rules of an `EventBridge` bus.

use serde::Deserialize;
use serde_json::json;

use super::Services;
use crate::cloud_control::api::RequestError;
use crate::service_table::Service;

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Page {
    #[serde(default)]
    rules: Vec<Rule>,
    next_token: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Rule {
    arn: String,
}

impl Services {
    /// Returns a page of ARNs and the token of the next one.
    pub(crate) async fn rules_of_bus(
        &self,
        bus: &str,
        token: Option<String>,
    ) -> Result<(Vec<String>, Option<String>), RequestError> {
        let mut request = json!({"EventBusName": bus});
        if let Some(token) = token {
            request["NextToken"] = token.into();
        }
        let page = self.json::<Page>((Service::Events, "AWSEvents"), "ListRules", &request).await;
        let page = page.map_err(|error| *error.request)?;
        Ok((page.rules.into_iter().map(|rule| rule.arn).collect(), page.next_token.filter(|it| !it.is_empty())))
    }
}
