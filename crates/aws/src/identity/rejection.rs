//! Chooses the next step when AWS rejects the credentials that signed a request.

use aws_smithy_runtime_api::box_error::BoxError;
use aws_smithy_runtime_api::client::interceptors::Intercept;
use aws_smithy_runtime_api::client::interceptors::context::BeforeDeserializationInterceptorContextMut;
use aws_smithy_runtime_api::client::orchestrator::HttpResponse;
use aws_smithy_runtime_api::client::runtime_components::RuntimeComponents;
use aws_smithy_types::config_bag::ConfigBag;
use lifecycle::cloud::CommonCode;
use lifecycle::diagnostics::{CHECK_SIGNATURE, RENEW_CREDENTIALS};

use crate::config::{Configuration, Credentials, region};
use crate::partition::Partition;

/// The commercial regions that every account has. Those launched since March 2019 must be enabled, so the list is closed.
const DEFAULT_REGIONS: [&str; 17] = [
    "ap-northeast-1",
    "ap-northeast-2",
    "ap-northeast-3",
    "ap-south-1",
    "ap-southeast-1",
    "ap-southeast-2",
    "ca-central-1",
    "eu-central-1",
    "eu-north-1",
    "eu-west-1",
    "eu-west-2",
    "eu-west-3",
    "sa-east-1",
    "us-east-1",
    "us-east-2",
    "us-west-1",
    "us-west-2",
];

/// The facts about a request that explain a rejection. As an interceptor, it attaches them to error responses.
#[derive(Debug, Clone)]
pub(crate) struct Signer {
    pub(crate) region: String,
    /// Whether the keys are the settings `accessKey`, `secretKey` and `token`.
    pub(crate) keys_are_settings: bool,
}

/// Whether configured keys sign the requests for resources, instead of only assuming a role.
pub(crate) fn signs_with_settings(configuration: &Configuration) -> bool {
    matches!(configuration.credentials, Credentials::Static { .. }) && configuration.assume_roles.is_empty()
}

#[aws_smithy_runtime_api::client::interceptors::dyn_dispatch_hint]
impl Intercept for Signer {
    fn name(&self) -> &'static str {
        "Signer"
    }

    fn modify_before_deserialization(
        &self,
        context: &mut BeforeDeserializationInterceptorContextMut<'_>,
        _components: &RuntimeComponents,
        _config: &mut ConfigBag,
    ) -> Result<(), BoxError> {
        if !context.response().status().is_success() {
            context.response_mut().add_extension(self.clone());
        }
        Ok(())
    }
}

/// The next step for a response whose `code` is of the kind `Credentials` or `Signature`.
pub(crate) fn next_step(code: &str, response: Option<&HttpResponse>) -> String {
    match response.and_then(|response| response.extension::<Signer>()) {
        Some(signer) => signer.next_step(code),
        None if CommonCode::of(code) == CommonCode::Signature => CHECK_SIGNATURE.to_owned(),
        None => RENEW_CREDENTIALS.to_owned(),
    }
}

/// Completes a step that edits a provider setting. Without this, the engine would keep passing the old value.
pub(super) fn with_stored_settings(step: &str) -> String {
    format!(
        "{step}; refresh and destroy read provider settings from the state, so after a change add `--run-program` or \
         run a plain `pulumi up` first"
    )
}

impl Signer {
    fn next_step(&self, code: &str) -> String {
        let region = &self.region;
        let partition = Partition::of(region).name;
        let is_opt_in =
            partition == "aws" && region::has_region_format(region) && !DEFAULT_REGIONS.contains(&region.as_str());
        let step = match code.strip_suffix("Exception").unwrap_or(code) {
            // EC2 has the code AuthFailure for unknown and expired keys alike.
            "InvalidClientTokenId" | "UnrecognizedClient" | "AuthFailure" if is_opt_in => format!(
                "AWS does not know the credentials in {region}, an opt-in region; enable it for their account, or if \
                 it is enabled, check the access key and its session token"
            ),
            "InvalidClientTokenId" | "UnrecognizedClient" => format!(
                "AWS does not know the credentials in {region}; check that the access key is active, has its session \
                 token if it is temporary, and belongs to the partition `{partition}`"
            ),
            _ if CommonCode::of(code) == CommonCode::Signature => CHECK_SIGNATURE.to_owned(),
            _ if self.keys_are_settings => {
                "renew the credentials in the settings `accessKey`, `secretKey` and `token`".to_owned()
            }
            _ => RENEW_CREDENTIALS.to_owned(),
        };
        if self.keys_are_settings { with_stored_settings(&step) } else { step }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_follow_the_code_the_region_and_the_origin_of_the_keys() {
        for (code, region, expected) in [
            ("ExpiredToken", "ap-east-1", "renew the credentials"),
            ("AuthFailure", "eu-west-1", "renew the credentials"),
            ("InvalidClientTokenId", "ap-east-1", "ap-east-1, an opt-in region"),
            ("UnrecognizedClientException", "eu-central-2", "eu-central-2, an opt-in region"),
            ("AuthFailure", "af-south-1", "af-south-1, an opt-in region"),
            ("InvalidClientTokenId", "eu-west-1", "the partition `aws`"),
            ("InvalidClientTokenId", "local", "the partition `aws`"),
            ("InvalidClientTokenId", "cn-north-1", "the partition `aws-cn`"),
            ("UnrecognizedClientException", "us-gov-west-1", "the partition `aws-us-gov`"),
            ("SignatureDoesNotMatch", "ap-east-1", CHECK_SIGNATURE),
        ] {
            for keys_are_settings in [false, true] {
                let step = Signer { region: region.to_owned(), keys_are_settings }.next_step(code);
                assert!(step.contains(expected), "{code}: {step}");
                assert_eq!(step.contains("renew"), expected.contains("renew"), "{code}: {step}");
                assert_eq!(step.contains("opt-in"), expected.contains("opt-in"), "{code}: {step}");
                assert_eq!(step.contains("--run-program"), keys_are_settings, "{code}: {step}");
            }
        }
    }
}
