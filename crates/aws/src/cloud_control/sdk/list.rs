//! Calls ListResources.

use lifecycle::cloud::CloudError;

use crate::cloud_control::AwsCloud;
use crate::cloud_control::failure::Context;

/// One page of a listing.
pub struct Page {
    pub identifiers: Vec<String>,
    pub next_token: Option<String>,
}

impl AwsCloud {
    /// Requests one page of identifiers. `model` is the JSON input of the type's list handler.
    pub async fn list(
        &self,
        type_name: &str,
        model: Option<&str>,
        next_token: Option<&str>,
        page_size: Option<usize>,
    ) -> Result<Page, CloudError> {
        let api = &self.api.0;
        let request = api
            .client
            .list_resources()
            .type_name(type_name)
            .set_role_arn(api.role_arn.clone())
            .set_resource_model(model.map(str::to_owned))
            .set_next_token(next_token.map(str::to_owned))
            .set_max_results(page_size.and_then(|size| size.try_into().ok()));
        let context =
            Context { type_name, operation: "LIST", identifier: None, request_token: None, location: &self.location };
        let response = Box::pin(request.send()).await.map_err(|error| super::request_error("ListResources", error));
        let response = response.map_err(|error| context.request(&error))?;
        let identifiers =
            response.resource_descriptions.into_iter().flatten().filter_map(|resource| resource.identifier);
        Ok(Page {
            identifiers: identifiers.filter(|identifier| !identifier.is_empty()).collect(),
            next_token: response.next_token.filter(|token| !token.is_empty()),
        })
    }
}
