//! Reads parameters from Systems Manager Parameter Store.

use serde::Deserialize;
use serde_json::json;

use super::client::Request;
use super::endpoint::Service;
use super::{ServiceError, Services};

/// A parameter with its decrypted value.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct Parameter {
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
    pub(crate) async fn get_parameter(&self, name: &str) -> Result<Parameter, ServiceError> {
        const ACTION: &str = "GetParameter";
        let request = Request {
            headers: vec![
                ("content-type", "application/x-amz-json-1.1".into()),
                ("x-amz-target", "AmazonSSM.GetParameter".into()),
            ],
            body: json!({"Name": name, "WithDecryption": true}).to_string().into(),
            ..self.request(Service::Ssm, ACTION, &self.region)
        };
        let response = serde_json::from_slice::<GetParameterResponse>(&self.send(request).await?);
        response.map(|response| response.parameter).map_err(|_| ServiceError::malformed(Service::Ssm, ACTION))
    }
}
