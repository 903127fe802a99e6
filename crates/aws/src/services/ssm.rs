//! Reads parameters from Systems Manager Parameter Store.

use serde::Deserialize;
use serde_json::json;

use super::{ServiceError, Services};
use crate::service_table::Service;

/// A parameter with its decrypted value.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Parameter {
    /// `String`, `StringList` or `SecureString`.
    pub r#type: String,
    pub value: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct GetParameterResponse {
    parameter: Parameter,
}

impl Services {
    pub async fn get_parameter(&self, name: &str) -> Result<Parameter, ServiceError> {
        let request = json!({"Name": name, "WithDecryption": true});
        let response: GetParameterResponse = self.json((Service::Ssm, "AmazonSSM"), "GetParameter", &request).await?;
        Ok(response.parameter)
    }
}
