//! Resubmission of failed operations and its limits, on a virtual clock.

use std::time::Duration;

use provider::aws::cloud_control::{CloudControl as _, Operation};
use provider::lifecycle::{self, CreateRequest};
use serde_json::json;

use super::models;
use super::ownership::HOUR;
use super::script::{Harness, URN, operation};

/// Creates a resource whose handler has a timeout of two minutes. Returns the id or the error, and the seconds taken.
async fn create_with_short_handler(script: &str, timeout: Option<Duration>) -> (String, f64) {
    fn resource() -> metadata::view::Resource {
        models::resource(|model| model.handlers.create.as_mut().unwrap().timeout_minutes = Some(2))
    }
    let mut harness = Harness::new(script, 25);
    harness.client = harness.client.with_types(|_| Some(resource()));
    let urn = value::Urn::parse(URN).unwrap();
    let request = CreateRequest { urn, properties: value::Map::new(), timeout, reads_first: true, preview: false };
    let outcome = lifecycle::create(resource(), request, &harness.client).await;
    harness.calls();
    (outcome.map_or_else(|error| error.to_string(), |created| created.id), harness.seconds().round())
}

#[tokio::test(start_paused = true)]
async fn k16_the_handler_timeout_bounds_each_request_and_a_custom_timeout_the_call() {
    let throttled =
        |seconds: u32, times| format!("create IN_PROGRESS\nstatus FAILED/Throttling+{seconds}\n").repeat(times);
    for failures in [throttled(18, 7), throttled(60, 20)] {
        assert_eq!(create_with_short_handler(&format!("{failures}create SUCCESS@q-1\nget {{}}"), None).await.0, "q-1");
    }
    let stuck = "create IN_PROGRESS\nstatus ...\ncancel ok";
    for (script, timeout, message, expected_seconds) in [
        (stuck, None, "did not finish", 720.0),
        (stuck, Some(HOUR), "did not finish", 3600.0),
        (&throttled(18, 4), Some(Duration::from_secs(60)), "Throttling", 60.0),
    ] {
        let (error, seconds) = create_with_short_handler(script, timeout).await;
        assert!(error.contains(message), "{error}");
        assert_eq!(seconds, expected_seconds, "{script}");
    }
}

#[tokio::test(start_paused = true)]
async fn k17_resource_conflicts_are_retried_for_a_short_time() {
    // The window starts at the first conflict, however long that request took.
    for conflict in ["IN_PROGRESS+60\nstatus FAILED/ResourceConflict", "!ResourceConflictException"] {
        let harness = Harness::new(
            &format!("update {conflict}\nupdate SUCCESS\nget {{}}\ndelete {conflict}\ndelete SUCCESS"),
            25,
        );
        harness.client.update(&operation(HOUR), "q-1", &json!([])).await.unwrap();
        harness.client.delete(&operation(HOUR), "q-1").await.unwrap();
        assert_eq!(harness.distinct_tokens(), 4);
    }
    let harness =
        Harness::new(&("delete IN_PROGRESS\nstatus FAILED/ResourceConflict+10#busy\n".repeat(4) + "get {}"), 25);
    assert!(harness.client.delete(&operation(HOUR), "q-1").await.unwrap_err().message.contains("busy"));
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn a_repeated_internal_failure_is_reported_after_four_attempts() {
    let harness =
        Harness::new(&"create IN_PROGRESS\nstatus FAILED/InternalFailure#boom (Status Code: 500)\n".repeat(4), 25);
    let error = harness.client.create(&operation(HOUR), &json!({})).await.unwrap_err().to_string();
    assert!(error.contains("boom") && error.contains("request token: r-1"), "{error}");
    assert!(harness.seconds() < 20.0);
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn f05_a_failure_that_involves_a_new_role_is_retried_in_any_wording() {
    const ARN: &str = "arn:aws:iam::111122223333:role/service/infra";
    let names_role = format!("InvalidRequest#ServiceAccessDeniedException: ECSInfrastructureRole[{ARN}]");
    for (failure, role, age, retried) in [
        (names_role.as_str(), "", 0, true),
        ("GeneralServiceException#Cannot use infra.", "", 0, true),
        ("InvalidRequest#Could not deliver a test message", ARN, 0, true),
        (&names_role, ARN, 121, false),
        ("InvalidRequest#Could not deliver a test message", &format!("{ARN}2"), 0, false),
        ("InvalidRequest#Model validation failed", ARN, 0, false),
        ("AccessDenied#User u is not authorized to perform: iam:PassRole on infra", ARN, 0, false),
        ("ServiceLimitExceeded#too many", ARN, 0, false),
        ("InternalFailure#boom", ARN, 0, false),
    ] {
        let retry = if retried { "create SUCCESS@q-1\nget {}" } else { "" };
        let script = format!("create SUCCESS@infra\nget {{}}\ncreate IN_PROGRESS\nstatus FAILED/{failure}\n{retry}");
        let harness = Harness::new(&script, 25);
        harness.client.create(&Operation { type_name: "AWS::IAM::Role", ..operation(HOUR) }, &json!({})).await.unwrap();
        tokio::time::sleep(Duration::from_secs(age)).await;
        assert_eq!(harness.client.create(&operation(HOUR), &json!({"Role": role})).await.is_ok(), retried, "{failure}");
        harness.calls();
    }
}
