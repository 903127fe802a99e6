//! Client tokens: a retried call returns the request that the first call created.

use std::time::Duration;

use serde_json::{Value, json};

use super::Call;
use crate::api::error::{ApiError, Code};
use crate::api::members::Members;
use crate::codec::json;
use crate::engine::lifecycle::event::submission_event;
use crate::engine::store::{ClientToken, Operation, Token, Txn};
use crate::entropy::{Digest, digest};

/// A call's client token and a digest of its parameters.
#[derive(Debug)]
pub(crate) struct IdempotencyKey {
    token: Option<Box<str>>,
    digest: Digest,
}

/// Serializes a document compactly with sorted keys.
pub(super) fn canonical(text: &str) -> String {
    json::parse(text).map_or_else(|_| text.to_owned(), |value| value.to_string())
}

impl IdempotencyKey {
    /// `body` is the call's document in canonical form.
    pub(super) fn of(operation: Operation, members: &Members<'_>, body: &str) -> IdempotencyKey {
        let parts = ["TypeName", "TypeVersionId", "RoleArn", "Identifier"].map(|name| members.text(name));
        let [type_name, version, role, identifier] = parts;
        IdempotencyKey {
            token: members.optional("ClientToken").map(Box::from),
            digest: digest(&[operation.name(), type_name, version, role, identifier, body]),
        }
    }

    /// Returns the current event of an earlier request with this token.
    ///
    /// # Errors
    ///
    /// ClientTokenConflictException if that request had different parameters.
    pub(super) fn previous_response(&self, call: &Call<'_>, txn: &Txn<'_>) -> Result<Option<Value>, ApiError> {
        let Some(token) = &self.token else { return Ok(None) };
        let ttl = call.core.options.switches.client_token_ttl;
        let is_alive =
            |known: &&ClientToken| Duration::from_millis(txn.now_ms().saturating_sub(known.first_used)) <= ttl;
        let Some(known) = txn.client_token(call.scope, token).filter(is_alive) else { return Ok(None) };
        if known.digest != self.digest {
            return Err(ApiError::new(
                Code::ClientTokenConflict,
                format!("Client token {token} was already used for a different request"),
            ));
        }
        let Some(request) = txn.request_at(known.request) else { return Ok(None) };
        call.trace.mark_retry();
        Ok(Some(json!({"ProgressEvent": submission_event(request, txn.now(), &call.core.options.switches)})))
    }

    /// Associates the token with an accepted request.
    pub(super) fn store(self, call: &Call<'_>, txn: &mut Txn<'_>, request: Token) {
        if let Some(token) = self.token {
            let known = ClientToken { digest: self.digest, request, first_used: txn.now_ms() };
            txn.put_client_token(call.scope, &token, known);
        }
    }
}
