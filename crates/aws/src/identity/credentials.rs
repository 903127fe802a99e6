//! Recognizes credential failures in the errors of SDK calls.

use std::error::Error as StdError;

use aws_credential_types::provider::error::CredentialsError;
use lifecycle::diagnostics::RENEW_CREDENTIALS;

use super::diagnosis::MissingCredentials;
use crate::causes::{causes, root};

/// The explanation of an error that a credential source caused, or `None` for any other error.
pub(crate) fn explain(error: &(dyn StdError + 'static)) -> Option<MissingCredentials> {
    let found = causes(error).find_map(|cause| cause.downcast_ref::<CredentialsError>())?;
    Some(match causes(error).find_map(|cause| cause.downcast_ref::<MissingCredentials>()) {
        Some(diagnosis) => diagnosis.clone(),
        None if matches!(found, CredentialsError::ProviderTimedOut(_)) => MissingCredentials::timed_out(),
        None => {
            MissingCredentials::new(format!("the AWS credentials cannot be used: {}", root(found)), RENEW_CREDENTIALS)
        }
    })
}
