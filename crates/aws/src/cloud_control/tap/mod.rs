//! Captures the [`Api`] calls, status lines and warnings of one RPC for the RPC log.
//!
//! Capturing is active only inside [`observing`]; otherwise it costs one task-local lookup. Documents are captured with
//! their secrets, which the log redacts.

use std::sync::{Arc, Mutex, PoisonError};

use lifecycle::cloud::Event;
use lifecycle::diagnostics::Secrets;
use serde_json::{Value as Json, json};

use super::api::{Api, Mutation, RequestError};
use json::{document, error_json, event_json};

mod json;

tokio::task_local! {
    static OBSERVED: Observed;
}

/// A shared handle to the capture of one RPC.
#[derive(Clone, Default)]
pub struct Observed(Arc<Mutex<Seen>>);

/// The captured [`Api`] calls and messages to the engine, each in order.
#[derive(Clone, Default)]
pub struct Seen {
    /// One object per call: `op`, the request fields, and `answer` or `error` once it has finished.
    pub calls: Vec<Json>,
    /// The severity (with `status` appended for status lines) and text of each message.
    pub said: Vec<(String, String)>,
    /// Secrets in the reads, which the response may lack.
    pub secrets: Vec<String>,
}

impl Observed {
    /// Returns a copy of everything captured so far.
    pub fn seen(&self) -> Seen {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn with<T>(&self, change: impl FnOnce(&mut Seen) -> T) -> T {
        change(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

/// Runs `future`, capturing into `observed`.
pub async fn observing<T>(observed: Observed, future: impl Future<Output = T>) -> T {
    OBSERVED.scope(observed, future).await
}

/// Captures a message to the engine.
pub fn record_message(severity: &str, text: &str) {
    let _ = OBSERVED.try_with(|observed| observed.with(|seen| seen.said.push((severity.to_owned(), text.to_owned()))));
}

/// Captures the secrets that the RPC has found in a read.
pub(crate) fn record_secrets(secrets: &Secrets) {
    let _ = OBSERVED.try_with(|observed| observed.with(|seen| seen.secrets.extend(secrets.strings().cloned())));
}

/// The place of a captured call that awaits its response, if capturing is active.
struct Call(Option<(Observed, usize)>);

impl Call {
    fn begin(fields: impl FnOnce() -> Json) -> Self {
        let push = |seen: &mut Seen| {
            seen.calls.push(fields());
            seen.calls.len() - 1
        };
        Self(OBSERVED.try_with(|observed| (observed.clone(), observed.with(push))).ok())
    }

    fn finish<T>(self, response: Result<T, RequestError>, to_json: impl FnOnce(&T) -> Json) -> Result<T, RequestError> {
        if let Some((observed, index)) = self.0 {
            let (name, json) = match &response {
                Ok(response) => ("answer", to_json(response)),
                Err(error) => ("error", error_json(error)),
            };
            observed.with(|seen| seen.calls.get_mut(index).map(|call| call[name] = json));
        }
        response
    }
}

/// An [`Api`] whose calls are captured.
#[derive(Debug, Clone)]
pub struct Tapped<A>(pub A);

impl<A: Api> Api for Tapped<A> {
    async fn submit(&self, type_name: &str, mutation: Mutation<'_>, token: &str) -> Result<Event, RequestError> {
        let call = Call::begin(|| {
            let mut call = json!({"op": mutation.call(), "TypeName": type_name, "ClientToken": token});
            if let Some(identifier) = mutation.identifier() {
                call["Identifier"] = json!(identifier);
            }
            match mutation {
                Mutation::Create { desired } => call["DesiredState"] = document(desired),
                Mutation::Update { patch, .. } => call["PatchDocument"] = document(patch),
                Mutation::Delete { .. } => {}
            }
            call
        });
        call.finish(self.0.submit(type_name, mutation, token).await, event_json)
    }

    async fn status(&self, request_token: &str) -> Result<Event, RequestError> {
        let call = Call::begin(|| json!({"op": "GetResourceRequestStatus", "RequestToken": request_token}));
        call.finish(self.0.status(request_token).await, event_json)
    }

    async fn get(&self, type_name: &str, identifier: &str) -> Result<(Option<String>, String), RequestError> {
        let call = Call::begin(|| json!({"op": "GetResource", "TypeName": type_name, "Identifier": identifier}));
        let to_json = |(primary, text): &(Option<String>, String)| {
            let mut description = json!({"Properties": document(text)});
            if let Some(primary) = primary.as_deref().filter(|primary| *primary != identifier) {
                description["Identifier"] = json!(primary);
            }
            json!({"ResourceDescription": description})
        };
        call.finish(self.0.get(type_name, identifier).await, to_json)
    }

    async fn requests(&self) -> Result<Vec<Event>, RequestError> {
        let call = Call::begin(|| json!({"op": "ListResourceRequests"}));
        let to_json = |events: &Vec<Event>| {
            let summaries = events.iter().map(|event| event_json(event)["ProgressEvent"].take());
            json!({ "ResourceRequestStatusSummaries": summaries.collect::<Vec<_>>() })
        };
        call.finish(self.0.requests().await, to_json)
    }

    async fn cancel(&self, request_token: &str) -> Result<(), RequestError> {
        let call = Call::begin(|| json!({"op": "CancelResourceRequest", "RequestToken": request_token}));
        call.finish(self.0.cancel(request_token).await, |()| json!({}))
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use lifecycle::cloud::{CloudErrorKind, Hook, Status};

    use super::*;

    /// Returns fixed responses.
    struct FixedApi;

    impl Api for FixedApi {
        async fn submit(&self, _: &str, _: Mutation<'_>, _: &str) -> Result<Event, RequestError> {
            Ok(Event {
                request_token: Some("r".to_owned()),
                code: Some("Throttling".to_owned()),
                message: Some("slow down".to_owned()),
                retry_after: Some(Duration::from_millis(1500)),
                hooks: vec![Hook { name: "A::B".to_owned(), ..Hook::default() }],
                ..Event::new(Status::Failed)
            })
        }

        async fn status(&self, _: &str) -> Result<Event, RequestError> {
            std::future::pending().await
        }

        async fn requests(&self) -> Result<Vec<Event>, RequestError> {
            Ok(vec![Event::in_progress("r")])
        }

        async fn get(&self, _: &str, _: &str) -> Result<(Option<String>, String), RequestError> {
            Ok((None, r#"{"A":1}"#.to_owned()))
        }

        async fn cancel(&self, _: &str) -> Result<(), RequestError> {
            Err(RequestError {
                kind: CloudErrorKind::Unreachable,
                call: "CancelResourceRequest",
                message: "refused".to_owned(),
                request_id: None,
                request_token: None,
                transient: true,
            })
        }
    }

    #[tokio::test]
    async fn calls_are_captured_with_their_responses() {
        let observed = Observed::default();
        let cloud = Tapped(FixedApi);

        observing(observed.clone(), async {
            let create = Mutation::Create { desired: r#"{"N":"x"}"# };
            let _ = cloud.submit("A::B::C", create, "c-1").await;
            let _ = cloud.get("A::B::C", "i").await;
            let _ = tokio::time::timeout(Duration::ZERO, cloud.status("r")).await;
            let _ = cloud.cancel("r").await;
            record_message("info status", "hello");
        })
        .await;

        let seen = observed.seen();
        assert_eq!(
            seen.calls,
            [
                json!({
                    "op": "CreateResource", "TypeName": "A::B::C", "ClientToken": "c-1", "DesiredState": {"N": "x"},
                    "answer": {
                        "ProgressEvent": {
                            "OperationStatus": "FAILED", "RequestToken": "r", "ErrorCode": "Throttling",
                            "StatusMessage": "slow down", "RetryAfter": "{now+1.5s}",
                        },
                        "HooksProgressEvent": [{"HookTypeName": "A::B"}],
                    },
                }),
                json!({
                    "op": "GetResource", "TypeName": "A::B::C", "Identifier": "i",
                    "answer": {"ResourceDescription": {"Properties": {"A": 1}}},
                }),
                json!({"op": "GetResourceRequestStatus", "RequestToken": "r"}),
                json!({
                    "op": "CancelResourceRequest", "RequestToken": "r",
                    "error": {"code": "(unreachable)", "message": "refused"},
                }),
            ]
        );
        assert_eq!(seen.said, [("info status".to_owned(), "hello".to_owned())]);
    }

    #[tokio::test]
    async fn calls_succeed_outside_a_scope() {
        record_message("info", "not captured");
        assert!(Tapped(FixedApi).get("A::B::C", "i").await.is_ok());
    }
}
