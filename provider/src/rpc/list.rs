//! Handles List. One call returns at most one page.

use protocol::pulumirpc::list_response::{self, Response};
use serde_json::{Value as Json, json};
use tonic::Status;
use value::Value;

use super::{Provider, decode, pb, status};
use crate::list::{self, ListRequest, Query};
use crate::resources::Kind;

impl Provider {
    pub(super) async fn list_resources(&self, request: &pb::ListRequest) -> Result<Vec<Response>, Status> {
        let configured = self.configured()?;
        let failed = |failure| status::failure(failure, &[&request.query]);
        let (limit, page_size) = (count("limit", request.limit)?, count("page_size", request.page_size)?);
        let resolved = self.resolve_token(&request.token, "resource", None, None).await;
        let resolved = resolved.map_err(|unknown| Status::invalid_argument(unknown.message()))?;
        let Kind::Standard(resource_type) = resolved.kind else {
            return Err(failed(list::unsupported(&request.token)));
        };

        let inputs = decode::field(&request.query, decode::INPUTS, "failed to parse List query")?;
        if inputs.values().any(Value::contains_unknown)
            && resource_type.handler(metadata::view::Operation::List).is_some()
        {
            return Ok(vec![Response::Computed(list_response::Computed {})]);
        }

        let request = ListRequest {
            query: Query::new(resource_type.resource, inputs, |_| resolved.json(*resource_type)).map_err(failed)?,
            limit,
            page_size,
            continuation_token: Some(request.continuation_token.clone()).filter(|token| !token.is_empty()),
        };
        let run = self.run();
        let page =
            self.cancelable(list::list(request, &run.list_sessions, &configured.home.cloud)).await.map_err(failed)?;

        let results =
            page.ids.into_iter().map(|id| Response::Result(list_response::Result { id, name: String::new() }));
        let continuation =
            page.continuation_token.map(|continuation_token| list_response::Continuation { continuation_token });
        Ok(results.chain(continuation.map(Response::Continuation)).collect())
    }
}

/// Formats a stream message for the RPC log.
pub(super) fn log_entry(response: &Response) -> Json {
    match response {
        Response::Computed(_) => json!({"computed": {}}),
        Response::Result(result) => json!({"result": {"id": result.id}}),
        Response::Continuation(continuation) => json!({"continuation": continuation.continuation_token}),
    }
}

/// Reads a count for which zero means "not set".
fn count(name: &str, count: i64) -> Result<Option<usize>, Status> {
    let count = usize::try_from(count).map_err(|_| Status::invalid_argument(format!("{name} must be >= 0")))?;
    Ok((count > 0).then_some(count))
}
