//! Outcomes of updates, deletes and reads. Uses a virtual clock.

use std::time::Duration;

use lifecycle::cloud::{CloudControl, CloudErrorKind, RecordedCreate};
use serde_json::json;

use super::script::{Harness, operation};
use super::waiting::first_line;

const HOUR: Duration = Duration::from_secs(3600);

#[tokio::test(start_paused = true)]
async fn delete_outcomes() {
    for (script, expected) in [
        ("delete IN_PROGRESS\nstatus SUCCESS", "deleted"),
        ("delete IN_PROGRESS\nstatus FAILED/NotFound#gone", "deleted"),
        // Also for a synchronous error.
        ("delete !ResourceNotFoundException#gone", "deleted"),
        (
            "delete !GeneralServiceException#AWS::SQS::Queue Handler returned status FAILED: gone (HandlerErrorCode: NotFound, RequestToken: x)",
            "deleted",
        ),
        (
            "delete !TypeNotFoundException#no type\nget !TypeNotFoundException",
            "DeleteResource failed with \"TypeNotFoundException\": no type",
        ),
        ("delete IN_PROGRESS\nstatus FAILED/ServiceInternalError+1#x\ndelete SUCCESS", "deleted"),
        // Another request is running on the resource.
        ("delete !ConcurrentOperationException#busy\nrequests none\ndelete SUCCESS", "deleted"),
        (
            "delete IN_PROGRESS\nstatus FAILED/InvalidRequest#busy\nget {}",
            "operation DELETE failed with \"InvalidRequest\": busy",
        ),
    ] {
        let harness = Harness::new(script, 25);
        let found = match harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await {
            Ok(()) => "deleted".to_owned(),
            Err(error) => first_line(&error.message).to_owned(),
        };
        assert_eq!(found, expected, "script {script:?}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn update_returns_the_live_model() {
    for (script, expected) in [
        ("update IN_PROGRESS\nstatus SUCCESS\nget {\"A\":2}", "updated {\"A\":2}"),
        // A not-found right after success is retried.
        ("update SUCCESS\nget !ResourceNotFoundException\nget {\"A\":2}", "updated {\"A\":2}"),
        // A failed update returns the resulting model.
        (
            "update IN_PROGRESS\nstatus FAILED/InvalidRequest#bad\nget {\"A\":1}",
            "failed {\"A\":1} operation UPDATE failed with \"InvalidRequest\": bad",
        ),
        // An applied update is never reported as unapplied.
        (
            "update SUCCESS\nget !AccessDeniedException#no",
            "failed null the update was applied (`pulumi refresh` will show it); reading resource state: GetResource failed \
             with \"AccessDeniedException\": no",
        ),
        (
            "update !ValidationException#bad\nget ?",
            "failed null UpdateResource failed with \"ValidationException\": bad",
        ),
    ] {
        let harness = Harness::new(script, 25);
        let patch = json!([{"op": "add", "path": "/A", "value": 2}]);
        let found = match harness.client.update(&operation(HOUR), "q-1", &patch).await {
            Ok(model) => format!("updated {model}"),
            Err(failure) => {
                format!("failed {} {}", failure.model.unwrap_or_default(), first_line(&failure.error.message))
            }
        };
        assert_eq!(found, expected, "script {script:?}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn update_with_unknown_outcome_is_unsettled() {
    for (script, canceled_after, unsettled) in [
        // Rejected, failed or cancelled: the outcome is final.
        ("update !ValidationException#bad\nget ?", None, false),
        ("update IN_PROGRESS\nstatus FAILED/InvalidRequest#bad\nget {}", None, false),
        ("update IN_PROGRESS\nstatus CANCEL_COMPLETE\nget {}", None, false),
        // The result cannot be read.
        ("update IN_PROGRESS\nstatus FAILED/InvalidRequest#bad\nget ?", None, true),
        ("update IN_PROGRESS\nstatus CANCEL_COMPLETE\nget ?", None, true),
        ("update SUCCESS\nget !AccessDeniedException#no", None, true),
        // The update may still be running.
        ("update IN_PROGRESS\nstatus !AccessDeniedException#no\nget {}", None, true),
        ("update IN_PROGRESS\nstatus WEIRD\nget {}", None, true),
        ("update PENDING+60\ncancel ok\nget {}", Some(5), true),
        // The request got no response.
        ("update ...\nget {}", Some(5), true),
        ("update ?\nget {}", None, true),
        // Nothing was sent.
        ("", Some(0), false),
        ("update !ConcurrentOperationException#busy\nrequests UPDATE@q-1=r-9\nstatus ...", Some(5), false),
    ] {
        let harness = Harness::new(script, 25);
        match canceled_after {
            Some(0) => harness.cancellation.cancel(),
            Some(seconds) => {
                let cancellation = harness.cancellation.clone();
                tokio::spawn(async move {
                    tokio::time::sleep(Duration::from_secs(seconds)).await;
                    cancellation.cancel();
                });
            }
            None => {}
        }

        let patch = json!([{"op": "add", "path": "/A", "value": 2}]);
        let failure = harness.client.update(&operation(HOUR), "q-1", &patch).await.unwrap_err();
        assert_eq!(failure.unsettled, unsettled, "script {script:?}: {failure:?}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn read_outcomes() {
    for (script, expected) in [
        ("get {\"A\":1}", Ok(Some(json!({"A": 1})))),
        ("get !ResourceNotFoundException#gone", Ok(None)),
        (
            "get !TypeNotFoundException#no type",
            Err(CloudErrorKind::Service { code: "TypeNotFoundException".to_owned() }),
        ),
        ("get null", Err(CloudErrorKind::Malformed)),
        ("get ?", Err(CloudErrorKind::Unreachable)),
        ("get ...", Err(CloudErrorKind::TimedOut)),
    ] {
        let harness = Harness::new(script, 25);
        let found = harness.client.read(&operation(HOUR), "q-1").await.map_err(|error| error.kind);
        assert_eq!(found, expected, "script {script:?}");
        harness.calls();
    }
}
