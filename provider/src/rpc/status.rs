//! Converts failures to gRPC statuses.

use aws::config::ConfigError;
use aws::identity::IdentityError;
use lifecycle::Failure;
use lifecycle::diagnostics::Secrets;
use lifecycle::model::{Object, ResourceType};
use lifecycle::state::{Placement, secret_map_keys, without_envelopes};
use protocol::codec::{EncodeOptions, encode};
use protocol::pulumirpc::ErrorResourceInitFailed;
use protocol::status::{Detail, detail, missing_configuration_keys, resource_init_failed};
use tonic::{Code, Status};
use value::Map;

use super::{Field, decode};
use crate::resources::Kind;

/// Converts a lifecycle failure, redacting the secrets found in the `request` fields.
pub(super) fn failure(failure: Failure, request: &[&Field]) -> Status {
    partial_failure(failure, Placement::default(), &None, request)
}

/// The same for a failure that may store an entry. `request_inputs` is stored if the failure has no inputs.
///
/// A partial create asks the engine to refresh the resource before its next update, because the request may still complete
/// or remove it. A partial update or a settled state does not: the refresh would make that run revert changes that have
/// nothing to do with the failure.
pub(super) fn partial_failure(
    failure: Failure,
    placement: Placement,
    request_inputs: &Field,
    request: &[&Field],
) -> Status {
    let secrets = secrets(decoded(request));
    match failure {
        Failure::Refused { code, message } => Status::new(Code::from_i32(code as i32), secrets.hide(message)),
        Failure::InitFailed { id, state, inputs, message } => {
            let message = secrets.hide(message);
            let refresh_before_update = !state.is_current(&inputs) && !state.has_unfinished_update();
            let inputs = if inputs.is_empty() {
                request_inputs.clone().unwrap_or_default()
            } else {
                encode(&inputs, EncodeOptions::KEEP)
            };
            let detail = ErrorResourceInitFailed {
                id,
                properties: Some(encode(&state.encode(placement), EncodeOptions::KEEP)),
                reasons: vec![message.clone()],
                inputs: Some(inputs),
                refresh_before_update,
            };
            resource_init_failed(message, &detail)
        }
    }
}

/// Redacts the keys of the secret maps in a request, which only the resource's type tells from property names.
pub(super) fn without_secret_keys(mut failure: Failure, resource_type: ResourceType, request: &[&Field]) -> Failure {
    let (Failure::Refused { message, .. } | Failure::InitFailed { message, .. }) = &mut failure;
    *message = secret_keys(resource_type, request).hide(std::mem::take(message));
    failure
}

fn secret_keys(resource_type: ResourceType, request: &[&Field]) -> Secrets {
    Secrets::of(&Vec::from_iter(decoded(request).iter().map(|map| secret_map_keys(map, Object::of(resource_type)))))
}

/// Redacts a message as it would be in an error.
pub(super) fn hide(message: String, kind: Kind, request: &[&Field]) -> String {
    let message = if let Kind::Standard(it) = kind { secret_keys(it, request).hide(message) } else { message };
    secrets(decoded(request)).hide(message)
}

/// The secrets in fields of a request that are not decoded any further.
pub(super) fn secrets(fields: impl IntoIterator<Item = Map>) -> Secrets {
    Secrets::of(&Vec::from_iter(fields.into_iter().map(without_envelopes)))
}

/// Redacts a status, and the messages in its detail.
pub(super) fn redacted(status: Status, secrets: &Secrets) -> Status {
    let message = secrets.hide(status.message().to_owned());
    match detail(&status) {
        _ if message == status.message() => status,
        Some(Detail::MissingKeys(detail)) => {
            let keys =
                Vec::from_iter(detail.missing_keys.into_iter().map(|key| (key.name, secrets.hide(key.description))));
            missing_configuration_keys(
                message,
                keys.iter().map(|(name, description)| (name.as_str(), description.as_str())),
            )
        }
        Some(Detail::InitFailed(_)) | None => with_message(&status, message),
    }
}

/// Replaces the message of a status, and keeps the state that a partial failure carries.
pub(super) fn with_message(status: &Status, message: String) -> Status {
    match detail(status) {
        Some(Detail::InitFailed(detail)) => {
            resource_init_failed(message.clone(), &ErrorResourceInitFailed { reasons: vec![message], ..detail })
        }
        Some(Detail::MissingKeys(_)) | None => Status::new(status.code(), message),
    }
}

/// Decodes the fields of a request, skipping undecodable ones.
fn decoded(fields: &[&Field]) -> Vec<Map> {
    fields
        .iter()
        .filter_map(|field| decode::optional(field, decode::RECORDED, "malformed request").ok().flatten())
        .collect()
}

/// Collects the secrets in a request. Returns `None` if a field is undecodable.
pub(super) fn all_secrets(fields: &[&Field]) -> Option<Secrets> {
    let maps: Result<Vec<_>, Status> =
        fields.iter().map(|field| decode::optional(field, decode::RECORDED, "malformed request")).collect();
    maps.ok().map(|maps| secrets(maps.into_iter().flatten()))
}

pub(super) fn configuration(error: &ConfigError) -> Status {
    let text = error.to_string();
    match error {
        // The engine shows only the description of a missing key, so the description is the cause.
        ConfigError::MissingRegion { cause } => {
            missing_configuration_keys(text, [("aws-native:region", cause.as_str())])
        }
        ConfigError::ForbiddenAccount(_) | ConfigError::AccountNotAllowed(_) => Status::permission_denied(text),
        ConfigError::Shape { .. }
        | ConfigError::Integer { .. }
        | ConfigError::Boolean { .. }
        | ConfigError::Unknown { .. }
        | ConfigError::IncompleteKeys { .. }
        | ConfigError::Parts { .. } => Status::invalid_argument(text),
    }
}

pub(super) fn identity(error: &IdentityError) -> Status {
    match error {
        IdentityError::Config(error) => configuration(error),
        IdentityError::Profile(_) | IdentityError::Account { credentials: true, .. } => {
            Status::unauthenticated(error.to_string())
        }
        IdentityError::Account { credentials: false, .. } => Status::unavailable(error.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::all_secrets;

    #[test]
    fn secrets_are_all_known_or_none() {
        let secret = value::Value::secret(value::Value::from("hunter22"));
        let state = Some(protocol::codec::encode(
            &[("password".to_owned(), secret)].into_iter().collect(),
            protocol::codec::EncodeOptions::KEEP,
        ));
        let hidden = all_secrets(&[&None, &state]).map(|secrets| secrets.hide("x hunter22".to_owned()));
        assert_eq!(hidden.as_deref(), Some("x [secret]"));
        assert!(all_secrets(&[&state, &Some(bytes::Bytes::from_static(b"\xff\xff"))]).is_none());
        assert!(all_secrets(&[&None, &None]).is_some());
    }

    #[test]
    fn codes_have_the_numbers_of_grpc() {
        use lifecycle::Code::*;
        let first = [Unknown, InvalidArgument, NotFound, AlreadyExists, PermissionDenied, ResourceExhausted, Aborted];
        let second = [FailedPrecondition, Unimplemented, Canceled, DeadlineExceeded, Unauthenticated, Unavailable];
        for code in first.into_iter().chain(second) {
            let status = super::failure(lifecycle::Failure::Refused { code, message: String::new() }, &[]);
            assert_eq!(format!("{:?}", status.code()).replace("Cancelled", "Canceled"), format!("{code:?}"));
        }
    }
}
