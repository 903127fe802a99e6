//! The STS calls that assume a role, with other credentials or with a web identity token.

use std::time::{Duration, SystemTime};

use aws_credential_types::provider;
use aws_credential_types::provider::error::CredentialsError;
use aws_sdk_sts::config::http::HttpResponse;
use aws_sdk_sts::error::{ProvideErrorMetadata, SdkError};
use aws_sdk_sts::types::{PolicyDescriptorType, Tag};
use lifecycle::cloud::CommonCode;
use lifecycle::diagnostics::{CHECK_NETWORK, Secrets, aws_for_profile};
use uuid::Uuid;
use value::{Map, Value};

use super::account::{TRY_AGAIN, USE_ANOTHER_REGION};
use super::diagnosis::MissingCredentials;
use super::rejection::{self, with_stored_settings};
use super::transient::{failure, is_transient, is_transient_call};
use crate::config::{AssumeRole, NOT_SENDABLE, Secret, WebIdentity, WebToken, sendable};
use crate::http::guard::describe_transport_error;

/// STS also reports InvalidIdentityToken when it fails to fetch the issuer's keys, so that error is retried.
const INVALID_TOKEN_DELAYS: [Duration; 2] = [Duration::from_millis(500), Duration::from_secs(2)];

/// A role that is assumed with other credentials.
#[derive(Debug)]
pub(super) struct Role {
    pub(super) settings: AssumeRole,
    pub(super) origin: Origin,
}

/// The place that defines a role, on which the advice for a failure depends.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Origin {
    /// The provider's settings, which may come from the state, and may name a role of the same run.
    Settings,
    /// A profile or the environment.
    Machine,
    /// The named profile, which has an `mfa_serial`.
    MfaProfile(String),
}

/// Assumes `role` with the credentials of `sts`.
pub(super) async fn assume(sts: &aws_sdk_sts::Client, role: &Role) -> provider::Result {
    let Role { settings: role, origin } = role;
    let external_id = role.external_id.as_ref().map(Secret::expose);
    let mut request = sts
        .assume_role()
        .role_arn(&role.session.role_arn)
        .role_session_name(session_name(role.session.session_name.as_ref()))
        .duration_seconds(i32::try_from(role.session.duration.as_secs()).unwrap_or(i32::MAX))
        .set_external_id(external_id.map(str::to_owned))
        .set_policy(role.session.policy.clone())
        .set_source_identity(role.source_identity.clone());
    for arn in &role.session.policy_arns {
        request = request.policy_arns(PolicyDescriptorType::builder().arn(arn).build());
    }
    for (key, value) in &role.tags {
        let tag = Tag::builder().key(key).value(value).build().map_err(CredentialsError::invalid_configuration)?;
        request = request.tags(tag);
    }
    for key in &role.transitive_tag_keys {
        request = request.transitive_tag_keys(key);
    }
    let response = request
        .send()
        .await
        .map_err(|error| explain(&role.session.role_arn, origin, Method::Credentials, external_id, &error))?;
    credentials(response.credentials, "assumeRole")
}

/// Exchanges the token of `identity` for the credentials of its role.
pub(super) async fn assume_with_web_identity(
    sts: &aws_sdk_sts::Client,
    identity: &WebIdentity,
    origin: &Origin,
) -> provider::Result {
    let token = read_token(&identity.token, origin).map_err(|diagnosis| failure(diagnosis, false))?;
    let method = match identity.token {
        WebToken::Text(_) => Method::Token,
        WebToken::File(_) => Method::TokenFile,
    };

    let mut request = sts
        .assume_role_with_web_identity()
        .role_arn(&identity.session.role_arn)
        .role_session_name(session_name(identity.session.session_name.as_ref()))
        .duration_seconds(i32::try_from(identity.session.duration.as_secs()).unwrap_or(i32::MAX))
        .web_identity_token(&token)
        .set_policy(identity.session.policy.clone());
    for arn in &identity.session.policy_arns {
        request = request.policy_arns(PolicyDescriptorType::builder().arn(arn).build());
    }

    let mut delays = INVALID_TOKEN_DELAYS.into_iter();
    loop {
        match (request.clone().send().await, delays.next()) {
            (Ok(response), _) => return credentials(response.credentials, "assumeRoleWithWebIdentity"),
            (Err(error), Some(delay)) if error.code() == Some("InvalidIdentityToken") => {
                tokio::time::sleep(delay).await
            }
            (Err(error), _) => return Err(explain(&identity.session.role_arn, origin, method, Some(&token), &error)),
        }
    }
}

fn read_token(token: &WebToken, origin: &Origin) -> Result<String, MissingCredentials> {
    let token = match token {
        WebToken::Text(token) => token.expose().to_owned(),
        WebToken::File(path) => {
            let bytes = std::fs::read(path).map_err(|error| {
                // Every JSON Web Token starts like this, and it is a credential whether or not it was marked secret.
                if path.trim_start().starts_with("eyJ") {
                    let what = "webIdentityTokenFile has a token instead of the path of a file";
                    return MissingCredentials::new(what, "set the path, or pass the token as webIdentityToken");
                }
                let what = format!("failed to read webIdentityTokenFile {path}: {error}");
                MissingCredentials::new(what, origin.edit("check that the file exists and is readable"))
            })?;
            super::resolve::decode(&bytes).trim().to_owned()
        }
    };
    if token.is_empty() || !sendable(&token) {
        return Err(MissingCredentials::new(format!("the web identity token is empty, or {NOT_SENDABLE}"), NEW_TOKEN));
    }
    Ok(token)
}

fn session_name(configured: Option<&String>) -> String {
    configured.cloned().unwrap_or_else(|| format!("aws-native-{}", Uuid::new_v4().simple()))
}

fn credentials(
    response: Option<aws_sdk_sts::types::Credentials>,
    source: &'static str,
) -> Result<aws_credential_types::Credentials, CredentialsError> {
    let credentials =
        response.ok_or_else(|| CredentialsError::unhandled(format!("STS returned no credentials for {source}")))?;
    let expiry = SystemTime::try_from(credentials.expiration).ok();
    Ok(aws_credential_types::Credentials::new(
        credentials.access_key_id,
        credentials.secret_access_key,
        Some(credentials.session_token),
        expiry,
        source,
    ))
}

/// Explains a failed call for `role`. Validation errors of STS quote request values, so `secret` is redacted.
fn explain<E>(
    role: &str,
    origin: &Origin,
    method: Method,
    secret: Option<&str>,
    error: &SdkError<E>,
) -> CredentialsError
where
    E: ProvideErrorMetadata + std::error::Error + 'static,
{
    if let Some(diagnosis) = super::credentials::explain(error) {
        return failure(diagnosis, is_transient(error));
    }
    let transient = is_transient_call(error);
    let (reason, next) = match error.as_service_error() {
        Some(service) => {
            let secrets: Map = secret.map(|secret| (String::new(), Value::secret(secret))).into_iter().collect();
            let message = Secrets::of([&secrets]).hide(service.message().unwrap_or("no reason given").to_owned());
            let code = service.code().unwrap_or("Unknown");
            let next =
                if transient { TRY_AGAIN.to_owned() } else { next_step(code, origin, method, error.raw_response()) };
            (format!("STS returned {code}: {message}"), next)
        }
        None => (describe_transport_error(error), CHECK_NETWORK.to_owned()),
    };
    failure(MissingCredentials::new(format!("the role {role} cannot be assumed: {reason}"), next), transient)
}

/// The proof of identity with which a role is assumed.
#[derive(Debug, Clone, Copy)]
enum Method {
    Credentials,
    Token,
    TokenFile,
}

const NEW_TOKEN: &str = "get a new web identity token, then retry";

fn next_step(code: &str, origin: &Origin, method: Method, response: Option<&HttpResponse>) -> String {
    match (CommonCode::of(code), method) {
        (CommonCode::Throttled, _) => TRY_AGAIN.to_owned(),
        (CommonCode::RegionDisabled, _) => USE_ANOTHER_REGION.to_owned(),
        (CommonCode::Credentials | CommonCode::Signature, Method::Credentials) => rejection::next_step(code, response),
        (CommonCode::Credentials | CommonCode::Signature, Method::Token) => origin.edit(NEW_TOKEN),
        (CommonCode::Credentials | CommonCode::Signature, Method::TokenFile) => NEW_TOKEN.to_owned(),
        (CommonCode::Denied, Method::Credentials) => origin.denial("check the role's trust policy and external id"),
        (CommonCode::Denied, _) => origin.denial("check the principal and conditions in the role's trust policy"),
        (CommonCode::Other, Method::Credentials) => origin.edit("check the values of assumeRole"),
        (CommonCode::Other, _) => {
            origin.edit("check the web identity token and the values of assumeRoleWithWebIdentity")
        }
    }
}

impl Origin {
    /// Completes a step that may change the role's definition.
    fn edit(&self, step: &str) -> String {
        match self {
            Self::Settings => with_stored_settings(step),
            Self::Machine | Self::MfaProfile(_) => step.to_owned(),
        }
    }

    /// The next step for a denial. STS gives no reason, also not for a role that it does not know yet.
    fn denial(&self, check: &str) -> String {
        match self {
            Self::Settings => self.edit(&format!("if the role is new, wait some seconds and retry; otherwise {check}")),
            Self::Machine => check.to_owned(),
            Self::MfaProfile(name) => format!(
                "the AWS profile `{name}` has an mfa_serial, but the provider cannot prompt for a code; run \
                 `{}` (AWS CLI 2) and enter the code, then use another profile with that command as its \
                 credential_process",
                aws_for_profile("configure export-credentials", name)
            ),
        }
    }
}
