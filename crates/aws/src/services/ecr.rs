//! Requests ECR credentials, and deletes a repository with its images.

use aws_smithy_types::DateTime;
use aws_smithy_types::date_time::Format;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;

use super::{ServiceError, Services};
use crate::service_table::Service;

const ECR: (Service, &str) = (Service::Ecr, "AmazonEC2ContainerRegistry_V20150921");
/// The start of the year 10000, which RFC 3339 cannot express.
const MAX_UNIX_SECONDS: f64 = 253_402_300_800.0;

/// Temporary credentials for a registry. They have no `Debug`.
pub struct RegistryLogin {
    pub token: String,
    pub user_name: String,
    pub password: String,
    pub endpoint: String,
    /// In RFC 3339.
    pub expires_at: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct TokenResponse {
    authorization_data: Vec<Authorization>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Authorization {
    authorization_token: String,
    expires_at: f64,
    proxy_endpoint: String,
}

impl Authorization {
    fn decode(self) -> Option<RegistryLogin> {
        let login = String::from_utf8(STANDARD.decode(&self.authorization_token).ok()?).ok()?;
        let (user_name, password) = login.split_once(':')?;
        let seconds = Some(self.expires_at).filter(|seconds| (0.0..MAX_UNIX_SECONDS).contains(seconds))?;
        Some(RegistryLogin {
            user_name: user_name.to_owned(),
            password: password.to_owned(),
            token: self.authorization_token,
            endpoint: self.proxy_endpoint,
            expires_at: DateTime::from_secs(seconds as i64).fmt(Format::DateTime).ok()?,
        })
    }
}

impl Services {
    pub async fn registry_login(&self, registry: Option<&str>) -> Result<RegistryLogin, ServiceError> {
        const ACTION: &str = "GetAuthorizationToken";
        let request = registry.map_or_else(|| json!({}), |registry| json!({"registryIds": [registry]}));
        let response: TokenResponse = self.json(ECR, ACTION, &request).await?;
        let login = response.authorization_data.into_iter().next().and_then(Authorization::decode);
        login.ok_or_else(|| ServiceError::malformed(Service::Ecr, ACTION))
    }

    /// Deletes a repository and its images, as CloudFormation does for `EmptyOnDelete`. A missing one is a success.
    pub async fn force_delete_repository(&self, registry: &str, name: &str) -> Result<(), ServiceError> {
        let request = json!({"registryId": registry, "repositoryName": name, "force": true});
        match self.json::<IgnoredAny>(ECR, "DeleteRepository", &request).await {
            Err(error) if error.code() != Some("RepositoryNotFoundException") => Err(error),
            _ => Ok(()),
        }
    }
}
