//! Recognizes credential failures in the errors of SDK calls.

use std::error::Error as StdError;

use aws_credential_types::provider::error::CredentialsError;

use super::causes::{causes, root};
use super::diagnosis::Lack;
use crate::diagnostics::hints::RENEW_CREDENTIALS;

/// The explanation of an error that a credential source caused, or `None` for any other error.
pub fn explain(error: &(dyn StdError + 'static)) -> Option<Lack> {
    let found = causes(error).find_map(|cause| cause.downcast_ref::<CredentialsError>())?;
    Some(match causes(error).find_map(|cause| cause.downcast_ref::<Lack>()) {
        Some(lack) => lack.clone(),
        None if matches!(found, CredentialsError::ProviderTimedOut(_)) => Lack::timed_out(),
        None => Lack::new(format!("the AWS credentials cannot be used: {}", root(found)), RENEW_CREDENTIALS),
    })
}
