//! Error responses in the AWS JSON 1.0 protocol.

use serde_json::json;

use crate::api::error::{ApiError, Code};
use crate::services;
use crate::wire::response::Response;

pub(super) const CONTENT_TYPE: &str = "application/x-amz-json-1.0";

pub(crate) fn failure(error: &ApiError) -> Response {
    let name = error.code.name();
    let body = json!({"__type": format!("{}#{name}", error.code.namespace()), "Message": error.message});
    Response::new(error.status, CONTENT_TYPE, body.to_string()).with_header("x-amzn-errortype", name)
}

/// Reports that state can no longer be persisted.
pub(super) fn unavailable(reason: &str) -> Response {
    failure(&ApiError::new(Code::ServiceUnavailable, format!("failed to write to the state directory: {reason}")))
}

pub(super) fn internal_failure(id: &str) -> Response {
    failure(&ApiError::new(Code::InternalFailure, format!("the emulator failed on request {id}; please report this")))
}

pub(super) fn too_large(limit: usize) -> Response {
    failure(&ApiError::new(Code::RequestTooLarge, format!("the request body is larger than {limit} bytes")))
}

/// Reports an incomplete request body.
pub(super) fn aborted() -> Response {
    failure(&ApiError::new(Code::RequestAborted, "the request body is incomplete or does not match its headers"))
}

/// Reports an unsupported service or operation.
pub(super) fn unsupported(service: &str, operation: &str) -> Response {
    let text = format!("the emulator does not support {operation} of {service}; it supports {}", services::supported());
    failure(&ApiError::new(Code::NotImplemented, text))
}
