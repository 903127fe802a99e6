//! Reads, deletes and presigns S3 objects.

use std::time::Duration;

use aws_credential_types::Credentials;
use aws_credential_types::provider::ProvideCredentials;
use aws_sigv4::http_request::{
    PercentEncodingMode, SignableBody, SignableRequest, SignatureLocation, SigningSettings, UriPathNormalizationMode,
    sign,
};
use aws_sigv4::sign::v4::SigningParams;
use aws_smithy_async::time::TimeSource;
use aws_smithy_runtime_api::box_error::BoxError;
use lifecycle::cloud::CloudErrorKind;
use lifecycle::diagnostics::RENEW_CREDENTIALS;
use serde::{Deserialize, Serialize};

use super::client::Request;
use super::endpoint::{bucket_url, escape, query_string};
use super::{ServiceError, Services};
use crate::service_table::Service;

/// The longest validity that S3 accepts for a presigned URL.
pub const MAX_URL_VALIDITY: Duration = Duration::from_secs(7 * 24 * 60 * 60);
/// A presigned URL expires with its credentials, so they are renewed unless they outlast the longest Lambda run.
const MIN_CREDENTIALS_LIFETIME: Duration = Duration::from_secs(15 * 60);

/// The bucket and key of an object.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectLocation {
    pub bucket: String,
    pub key: String,
}

impl std::fmt::Display for ObjectLocation {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "s3://{}/{}", self.bucket, self.key)
    }
}

impl Services {
    /// Returns an object's content, or `None` if the bucket has no such key.
    pub async fn get_object(&self, object: &ObjectLocation) -> Result<Option<Vec<u8>>, ServiceError> {
        match self.send(self.object_request("GET", "GetObject", object)).await {
            Err(error) if error.code() == Some("NoSuchKey") => Ok(None),
            result => result.map(Some),
        }
    }

    pub async fn delete_object(&self, object: &ObjectLocation) -> Result<(), ServiceError> {
        self.send(self.object_request("DELETE", "DeleteObject", object)).await.map(drop)
    }

    /// Returns a URL that accepts a PUT with any body and headers.
    pub async fn presign_put(&self, object: &ObjectLocation, validity: Duration) -> Result<String, ServiceError> {
        let request = self.object_request("PUT", "PutObject", object);
        self.presign(&request, validity).await.map_err(|error| {
            let (message, next) = match crate::identity::credentials::explain(&*error) {
                Some(diagnosis) => (diagnosis.what, diagnosis.next),
                None => (error.to_string(), RENEW_CREDENTIALS.to_owned()),
            };
            ServiceError::new(Service::S3, request.action, CloudErrorKind::Credentials { next }, message)
        })
    }

    async fn presign(&self, request: &Request, validity: Duration) -> Result<String, BoxError> {
        let identity = self.long_lived_credentials().await?.into();
        let mut settings = SigningSettings::default();
        settings.signature_location = SignatureLocation::QueryParams;
        settings.percent_encoding_mode = PercentEncodingMode::Single;
        settings.uri_path_normalization_mode = UriPathNormalizationMode::Disabled;
        settings.expires_in = Some(validity.min(MAX_URL_VALIDITY));
        let params = SigningParams::builder()
            .identity(&identity)
            .region(&request.region)
            .name(request.service.name())
            .time(self.clock.now())
            .settings(settings)
            .build()?;
        let url = format!("{}{}", request.base_url, request.path);
        let signable = SignableRequest::new(request.method, &url, std::iter::empty(), SignableBody::UnsignedPayload)?;
        let (instructions, _) = sign(signable, &params.into())?.into_parts();
        let query = query_string(instructions.params().iter().map(|(name, value)| (*name, value.as_ref())));
        Ok(format!("{url}?{query}"))
    }

    /// Reloads the cached credentials if they expire soon. The new ones are used whatever their lifetime.
    async fn long_lived_credentials(&self) -> Result<Credentials, BoxError> {
        let waiter = self.presigning_failure.waiter();
        let mut cached = self.presigning_credentials.lock().await;
        let needed_until = self.clock.now() + MIN_CREDENTIALS_LIFETIME;
        if let Some(credentials) = &*cached
            && credentials.expiry().is_none_or(|expiry| expiry >= needed_until)
        {
            return Ok(credentials.clone());
        }
        let provider = self.sdk_config.credentials_provider().ok_or("no credentials")?;
        Ok(cached.insert(waiter.fetch(provider.provide_credentials()).await?).clone())
    }

    pub(super) fn object_request(
        &self,
        method: &'static str,
        action: &'static str,
        object: &ObjectLocation,
    ) -> Request {
        let request = self.request(Service::S3, action, &self.region);
        Request {
            method,
            base_url: bucket_url(&request.base_url, &object.bucket, self.s3_use_path_style),
            path: object.key.split('/').flat_map(|segment| ["/".to_owned(), escape(segment)]).collect(),
            ..request
        }
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::*;
    use crate::config;
    use crate::identity::connect;

    #[tokio::test]
    async fn concurrent_presigning_shares_a_failed_prompt() {
        let home = tempfile::tempdir().unwrap();
        let prompts = home.path().join("prompts");
        let file = home.path().join("config");
        let profile = format!("[default]\nregion = eu-west-1\ncredential_process = echo >> {prompts:?} && false");
        std::fs::write(&file, profile).unwrap();
        let environment = |name: &str| match name {
            "HOME" => home.path().to_str().map(str::to_owned),
            "AWS_CONFIG_FILE" => file.to_str().map(str::to_owned),
            _ => None,
        };
        let configuration = config::read(&value::Map::new(), &Default::default(), None, &environment).unwrap();
        let session = connect(&configuration, &environment, &mut Vec::new()).unwrap();
        let services = Services::new(&session, &configuration);
        for round in 1..=2 {
            let results = futures_util::future::join_all((0..8).map(|_| services.long_lived_credentials())).await;
            assert!(results.iter().all(Result::is_err));
            assert_eq!(std::fs::read(&prompts).unwrap().len(), round);
        }
    }
}
