//! Failures that pass by themselves, in a process that made no earlier change.

use std::time::Duration;

use lifecycle::cloud::{CloudControl as _, CreateFailure, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::json;

use crate::script::{HOUR, Harness, operation};

const BUSY: &str = "Unable to complete operation due to concurrent modification. Please try again later.";
const WRONG_POLICY: &str = "Incorrect S3 bucket policy is detected for bucket: logs";

#[tokio::test(start_paused = true)]
async fn create_is_repeated_whether_or_not_the_failure_names_a_resource() {
    for message in [BUSY, "a concurrent update operation", "wait 60 seconds after deleting a queue", WRONG_POLICY] {
        for code in ["ResourceConflict", "GeneralServiceException", "InvalidRequest"] {
            for failure in [
                format!("create IN_PROGRESS\nstatus FAILED/{code}#{message}"),
                format!("create IN_PROGRESS\nstatus FAILED@f|s-1/{code}#{message}\nget !ResourceNotFoundException"),
            ] {
                let harness = Harness::new(&format!("{failure}\ncreate SUCCESS@f|s-2\nget {{}}"), 25);
                let created = harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.unwrap();
                assert_eq!((created.identifier.as_str(), harness.distinct_tokens()), ("f|s-2", 2), "{failure}");
                harness.calls();
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn create_whose_resource_exists_is_recorded_instead() {
    let harness =
        Harness::new(&format!("create IN_PROGRESS\nstatus FAILED@q-1/ResourceConflict#{BUSY}\nget {{}}\nget {{}}"), 25);
    let failure = harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.unwrap_err();
    assert!(matches!(failure, CreateFailure::Partial { identifier, .. } if identifier == "q-1"));
    assert_eq!(harness.calls(), "create status get get");
}

#[tokio::test(start_paused = true)]
async fn updates_and_deletes_outlast_a_long_conflict() {
    let failures = |call: &str| format!("{call} IN_PROGRESS\nstatus FAILED/InvalidRequest+60#{BUSY}\n").repeat(50);
    let script = format!("{}update SUCCESS\nget {{}}\n{}delete SUCCESS", failures("update"), failures("delete"));
    let harness = Harness::new(&script, 25);
    harness.client.update(&operation(HOUR), "q-1", &json!([])).await.unwrap();
    harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap();
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn delete_of_a_target_group_waits_for_draining_targets() {
    let failure = "delete IN_PROGRESS\nstatus FAILED/ResourceConflict+20#TargetGroup has targets registered with it.\n";
    let harness = Harness::new(&format!("{}delete SUCCESS", failure.repeat(50)), 25);
    harness.client.delete(&operation(HOUR), "tg-1", RecordedCreate::default()).await.unwrap();
    assert!(harness.seconds() > 240.0, "{}", harness.seconds());
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn retries_end_with_the_window_or_the_deadline() {
    for (message, deadline, attempts, seconds) in [
        (BUSY, HOUR, 56, 300.0),
        (BUSY, Duration::from_secs(48), 9, 48.0),
        ("wait 60 seconds after deleting a queue", HOUR, 18, 90.0),
        (WRONG_POLICY, HOUR, 7, 30.0),
        ("The Resource Access Policy specified for the CloudWatch Logs log group g is not sufficient", HOUR, 7, 30.0),
        ("Update the bucket policy to grant the Lambda service principal access and retry.", HOUR, 7, 30.0),
    ] {
        let harness = Harness::new(
            &format!("create IN_PROGRESS\nstatus FAILED/InvalidRequest+20#{message}\n").repeat(attempts),
            25,
        );
        let error = harness
            .client
            .create(&operation(deadline), &json!({}), &Outline::default())
            .await
            .0
            .unwrap_err()
            .to_string();
        assert!(error.contains(message), "{error}");
        // The last attempt adds the delay before its poll.
        assert!((seconds..seconds + 1.0).contains(&harness.seconds()), "{message}: {}", harness.seconds());
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn resource_that_is_still_updating_is_retried() {
    for failure in [
        "InvalidRequest#[RSLVR-00705] Cannot update Resolver Rule because it's currently updating.",
        "GeneralServiceException#The endpoint is currently updating",
        "InvalidRequest#Memory is in transitional state UPDATING. Cannot update memory.",
        "ResourceConflict#MicroVM Image is already in state: UPDATING",
    ] {
        let failures = format!("update IN_PROGRESS\nstatus FAILED/{failure}\n").repeat(30);
        let harness = Harness::new(&format!("{failures}update SUCCESS\nget {{}}"), 25);
        harness.client.update(&operation(HOUR), "q-1", &json!([])).await.unwrap();
        harness.calls();
    }
}
