//! Reads request bodies up to a size limit.
//!
//! An oversized body is drained before the error is sent. Otherwise the client would see a broken pipe instead of the
//! response.

use std::future::poll_fn;
use std::pin::Pin;

use axum::body::{Body, HttpBody};
use axum::http::request::Parts;

/// The limit for `/`, forms and AWS JSON calls. Cloud Control allows 262,144 characters per document.
pub(crate) const MAX_BODY_BYTES: usize = 2 << 20;
/// The default limit, sized for S3 objects: 16 MiB plus chunk framing.
const MAX_OBJECT_BYTES: usize = 17 << 20;
const MAX_SNAPSHOT_BYTES: usize = 128 << 20;
/// Beyond this size the body is not drained and the connection is closed.
const MAX_DRAINED_BYTES: usize = 256 << 20;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BodyError {
    TooLarge,
    /// The body is incomplete or inconsistent with its headers.
    Broken,
}

/// Selects the size limit from the request's path and headers.
pub(crate) fn limit(parts: &Parts) -> usize {
    let is_form =
        parts.headers.get("content-type").is_some_and(|kind| kind.as_bytes().starts_with(b"application/x-www-"));
    match parts.uri.path() {
        "/_emu/snapshot" => MAX_SNAPSHOT_BYTES,
        "/" => MAX_BODY_BYTES,
        _ if is_form || parts.headers.contains_key("x-amz-target") => MAX_BODY_BYTES,
        _ => MAX_OBJECT_BYTES,
    }
}

/// Reads a body to its end.
pub(crate) async fn read(body: Body, limit: usize) -> Result<Vec<u8>, BodyError> {
    read_within(body, limit, MAX_DRAINED_BYTES).await
}

pub(crate) async fn read_within(mut body: Body, limit: usize, drain_limit: usize) -> Result<Vec<u8>, BodyError> {
    let mut buffer = Vec::new();
    let mut length: usize = 0;
    while let Some(frame) = poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await {
        let Ok(data) = frame.map_err(|_| BodyError::Broken)?.into_data() else { continue };
        length = length.saturating_add(data.len());
        if length > drain_limit {
            break;
        }
        match length <= limit {
            true => buffer.extend_from_slice(&data),
            false => buffer = Vec::new(),
        }
    }
    if length > limit { Err(BodyError::TooLarge) } else { Ok(buffer) }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;

    #[test]
    fn bodies_are_read_up_to_the_limit() {
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        for (length, expected) in
            [(0, Ok(0)), (4, Ok(4)), (5, Err(BodyError::TooLarge)), (50, Err(BodyError::TooLarge))]
        {
            let body = Body::from("x".repeat(length));
            let read = runtime.block_on(read_within(body, 4, 8));
            assert_eq!(read.map(|bytes| bytes.len()), expected, "{length}");
        }
    }
}
