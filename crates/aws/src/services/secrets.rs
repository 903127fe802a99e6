//! Reads values from Secrets Manager.

use serde::Deserialize;
use serde_json::{Map as JsonMap, Value as Json};

use super::{ServiceError, Services};
use crate::service_table::Service;

/// One version of a secret. It has no `Debug`, because of the value.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct SecretVersion {
    #[serde(rename = "ARN")]
    pub arn: String,
    pub version_id: String,
    pub version_stages: Option<Vec<String>>,
    pub secret_string: Option<String>,
    /// In Base64.
    pub secret_binary: Option<String>,
}

impl Services {
    pub async fn get_secret_value(
        &self,
        id: &str,
        version: Option<&str>,
        stage: Option<&str>,
    ) -> Result<SecretVersion, ServiceError> {
        let fields = [("SecretId", Some(id)), ("VersionId", version), ("VersionStage", stage)];
        let request: JsonMap<_, _> =
            fields.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?.into()))).collect();
        self.json((Service::SecretsManager, "secretsmanager"), "GetSecretValue", &Json::Object(request)).await
    }
}
