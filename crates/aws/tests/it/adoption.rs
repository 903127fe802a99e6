//! Adopting requests that are already in progress. Uses a virtual clock.

use std::time::Duration;

use lifecycle::cloud::{CloudControl, CreateFailure, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::json;

use super::script::{Harness, operation};

const HOUR: Duration = Duration::from_secs(3600);

async fn delete(harness: &Harness) -> String {
    match harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await {
        Ok(()) => "deleted".to_owned(),
        Err(error) => error.message.lines().next().unwrap().to_owned(),
    }
}

#[tokio::test(start_paused = true)]
async fn a_request_in_flight_is_adopted() {
    // The response to our own delete was lost, and the conflict error has its token.
    let harness =
        Harness::new("delete !ClientTokenConflictException#names r-9\nstatus IN_PROGRESS\nstatus SUCCESS", 25);
    assert_eq!(delete(&harness).await, "deleted");
    assert_eq!(harness.calls(), "delete status status");
    assert_eq!(harness.polled()[0], "r-9");
    assert_eq!(harness.notices(), ["following a request already in progress (request token r-9)"]);

    for (script, calls, expected) in [
        // The token is in the error message.
        ("delete !ClientTokenConflictException#taken (RequestToken: r-9)\nstatus SUCCESS", "delete status", "deleted"),
        // The token is found by listing requests.
        (
            "delete !ClientTokenConflictException\nrequests DELETE@q-1=r-9\nstatus SUCCESS",
            "delete requests status",
            "deleted",
        ),
        // A delete by another client or a killed process.
        (
            "delete !ConcurrentOperationException\nrequests DELETE@other=r-8 DELETE@q-1=r-9\nstatus FAILED/NotFound",
            "delete requests status",
            "deleted",
        ),
        // Wait for an update, then resend the delete.
        (
            "delete !ConcurrentOperationException\nrequests UPDATE@q-1=r-9\nstatus IN_PROGRESS\nstatus SUCCESS\ndelete SUCCESS",
            "delete requests status status delete",
            "deleted",
        ),
        // The update's outcome is irrelevant.
        (
            "delete !ConcurrentOperationException\nrequests UPDATE@q-1=r-9\nstatus FAILED/NotStabilized\ndelete SUCCESS",
            "delete requests status delete",
            "deleted",
        ),
        // Without permission to list, retry.
        (
            "delete !ConcurrentOperationException\nrequests !AccessDeniedException\ndelete SUCCESS",
            "delete requests delete",
            "deleted",
        ),
        // With nothing to adopt, the error is final.
        (
            "delete !ClientTokenConflictException#taken\nrequests none\nget {}",
            "delete requests get",
            "DeleteResource failed with \"ClientTokenConflictException\": taken",
        ),
        // An expired request has finished, so resend the delete.
        (
            "delete !ClientTokenConflictException#names r-9\nstatus !RequestTokenNotFoundException\nstatus !RequestTokenNotFoundException\nstatus !RequestTokenNotFoundException\ndelete SUCCESS",
            "delete status status status delete",
            "deleted",
        ),
        // An adopted request's failure is reported as ours.
        (
            "delete !ConcurrentOperationException\nrequests DELETE@q-1=r-9\nstatus FAILED/InvalidRequest#in use\nget {}",
            "delete requests status get",
            "operation DELETE failed with \"InvalidRequest\": in use",
        ),
    ] {
        let harness = Harness::new(script, 25);
        assert_eq!(delete(&harness).await, expected, "script {script:?}");
        assert_eq!(harness.calls(), calls, "script {script:?}");
        if calls.contains("status") {
            assert_eq!(harness.polled()[0], "r-9", "script {script:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn waiting_does_not_consume_an_attempt() {
    // The second request is sent despite a limit of one attempt.
    let busy = "update !ConcurrentOperationException#busy\nrequests UPDATE@q-1=";
    let harness =
        Harness::new(&format!("{busy}r-1\nstatus SUCCESS\n{busy}r-2\nstatus SUCCESS\nupdate SUCCESS\nget {{}}"), 1);
    let patch = json!([{"op": "add", "path": "/A", "value": 2}]);
    harness.client.update(&operation(HOUR), "q-1", &patch).await.unwrap();
    assert_eq!(harness.calls(), "update requests status update requests status update get");
    assert_eq!(harness.polled(), ["r-1", "r-2"]);
    assert_eq!(harness.distinct_tokens(), 3);
    // A request that stays listed does not block forever.
    let harness = Harness::new(&format!("{busy}r-1\nstatus SUCCESS\n{busy}r-1\nget ?"), 1);
    let error = harness.client.update(&operation(HOUR), "q-1", &patch).await.unwrap_err().error;
    assert!(error.message.starts_with("UpdateResource failed with \"ConcurrentOperationException\": busy"), "{error}");
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn similar_creates_are_not_adopted() {
    let script = "create !ClientTokenConflictException#taken\nrequests CREATE@q-1=r-9";
    let harness = Harness::new(script, 25);
    match harness.client.create(&operation(HOUR), &json!({"QueueName": "q"}), &Outline::default()).await.0 {
        Err(CreateFailure::Nothing(error)) => assert!(error.message.contains("taken"), "{error}"),
        other => panic!("{other:?}"),
    }
    assert_eq!(harness.calls(), "create requests");
}

#[tokio::test(start_paused = true)]
async fn cancel_stops_waiting_for_another_request() {
    for script in [
        "delete !ConcurrentOperationException#busy\nrequests ...",
        "delete !ConcurrentOperationException#busy\nrequests UPDATE@q-1=r-9\nstatus ...",
    ] {
        let harness = Harness::new(script, 25);
        let cancellation = harness.cancellation.clone();
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_secs(5)).await;
            cancellation.cancel();
        });
        let text = delete(&harness).await;
        assert!(text.contains("busy"), "{text}");
        assert!(harness.seconds() < 6.0, "script {script:?}: {} s", harness.seconds());
        // Another client's request is not cancelled.
        harness.calls();
    }
}
