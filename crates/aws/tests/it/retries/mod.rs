//! Resubmission of failed operations and its limits, on a virtual clock.

mod clock;
mod grants;
mod own_changes;
mod passing_conditions;
mod turns;

use std::time::Duration;

use lifecycle::CreateRequest;
use lifecycle::cloud::{CloudControl as _, Operation, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::json;

use super::script::{HOUR, Harness, URN, operation};
use crate::support::calls;
use crate::support::models;

/// Creates a resource whose handler has a timeout of two minutes. Returns the id or the error, and the seconds taken.
async fn create_with_short_handler(script: &str, timeout: Option<Duration>) -> (String, f64) {
    fn resource() -> metadata::view::Resource {
        models::resource(|model| model.handlers.create.as_mut().unwrap().timeout_minutes = Some(2))
    }
    let mut harness = Harness::new(script, 25);
    harness.client = harness.client.with_types(|_| Some(resource()));
    let urn = value::Urn::parse(URN).unwrap();
    let request = CreateRequest { urn, properties: value::Map::new(), timeout, preview: false };
    let outcome = calls::create(resource(), request, &harness.client).await;
    harness.calls();
    (outcome.map_or_else(|error| error.to_string(), |created| created.id), harness.seconds().round())
}

#[tokio::test(start_paused = true)]
async fn the_handler_timeout_bounds_each_request_and_a_custom_timeout_the_call() {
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
async fn resource_conflicts_are_retried_for_a_short_time() {
    for conflict in ["IN_PROGRESS+20\nstatus FAILED/ResourceConflict", "!ResourceConflictException"] {
        let harness = Harness::new(
            &format!("update {conflict}\nupdate SUCCESS\nget {{}}\ndelete {conflict}\ndelete SUCCESS"),
            25,
        );
        harness.client.update(&operation(HOUR), "q-1", &json!([])).await.unwrap();
        harness.client.delete(&operation(HOUR), "q-1", RecordedCreate::default()).await.unwrap();
        assert_eq!(harness.distinct_tokens(), 4);
    }
    let harness =
        Harness::new(&("delete IN_PROGRESS\nstatus FAILED/ResourceConflict+10#busy\n".repeat(7) + "get {}"), 25);
    assert!(
        harness
            .client
            .delete(&operation(HOUR), "q-1", RecordedCreate::default())
            .await
            .unwrap_err()
            .message
            .contains("busy")
    );
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn a_repeated_internal_failure_is_reported_after_four_attempts() {
    let harness =
        Harness::new(&"create IN_PROGRESS\nstatus FAILED/InternalFailure#boom (Status Code: 500)\n".repeat(4), 25);
    let error =
        harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.unwrap_err().to_string();
    assert!(error.contains("boom") && error.contains("request token: r-1"), "{error}");
    assert!(harness.seconds() < 20.0);
    harness.calls();
}

#[tokio::test(start_paused = true)]
async fn a_failure_that_involves_a_new_role_is_retried_in_any_wording() {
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
        harness
            .client
            .create(&Operation { type_name: "AWS::IAM::Role", ..operation(HOUR) }, &json!({}), &Outline::default())
            .await
            .0
            .unwrap();
        tokio::time::sleep(Duration::from_secs(age)).await;
        assert_eq!(
            harness.client.create(&operation(HOUR), &json!({"Role": role}), &Outline::default()).await.0.is_ok(),
            retried,
            "{failure}"
        );
        harness.calls();
    }
}

/// Deletes the attachment, waits for `age` seconds, and deletes the gateway. Returns whether that succeeded.
async fn delete_after_a_neighbor(script: &str, age: u64) -> (bool, f64) {
    let harness = Harness::new(&format!("delete SUCCESS\n{script}"), 25);
    harness.client.delete(&operation(HOUR), "tgw-attach-1", RecordedCreate::default()).await.unwrap();
    tokio::time::sleep(Duration::from_secs(age)).await;
    let is_deleted = harness.client.delete(&operation(HOUR), "tgw-1", RecordedCreate::default()).await.is_ok();
    harness.calls();
    (is_deleted, harness.seconds().round())
}

#[tokio::test(start_paused = true)]
async fn a_delete_is_retried_while_aws_still_sees_a_deleted_neighbor() {
    for (failure, age, retried) in [
        ("InvalidRequest#tgw-1 has non-deleted VPC Attachments: tgw-attach-1.", 0, true),
        ("GeneralServiceException#Blocked by tgw-attach-1", 0, true),
        ("InvalidRequest#The vpc 'tgw-1' has dependencies and cannot be deleted.", 0, true),
        ("InvalidRequest#tgw-1 has non-deleted VPC Attachments: tgw-attach-1.", 121, false),
        ("InvalidRequest#The bucket tgw-1 is not empty", 0, false),
        ("InvalidRequest#The repository cannot be deleted because it still contains images", 0, false),
        ("AccessDenied#tgw-attach-1 is in use", 0, false),
    ] {
        let next = if retried { "delete SUCCESS" } else { "get {}" };
        let (is_deleted, _) =
            delete_after_a_neighbor(&format!("delete IN_PROGRESS\nstatus FAILED/{failure}\n{next}"), age).await;
        assert_eq!(is_deleted, retried, "{failure}");
    }
    for (message, attempts, seconds) in [("it is in use", 18, 91.0), ("tgw-attach-1 is attached", 34, 181.0)] {
        let script =
            format!("delete IN_PROGRESS\nstatus FAILED/InvalidRequest+20#{message}\n").repeat(attempts) + "get {}";
        assert_eq!(delete_after_a_neighbor(&script, 0).await, (false, seconds));
    }
}

#[tokio::test(start_paused = true)]
async fn a_delete_outlasts_the_slow_release_by_a_listener() {
    let failures =
        |message: &str, count| format!("delete IN_PROGRESS\nstatus FAILED/InvalidRequest+20#{message}\n").repeat(count);
    for message in [
        "Trust store with ARN 'arn:x' is currently associated with a listener",
        "Certificate: c is currently in use by arn:aws:elasticloadbalancing:eu-west-1:1:loadbalancer/net/n/1",
    ] {
        let (is_deleted, seconds) = delete_after_a_neighbor(&(failures(message, 60) + "delete SUCCESS"), 0).await;
        assert!(is_deleted && seconds > 300.0, "{message}: {seconds}");
        // Without a recent change, a listener that stays is the cause.
        assert!(!delete_after_a_neighbor(&(failures(message, 1) + "get {}"), 121).await.0, "{message}");
    }
    let target_group = "Target group 'arn:aws:elasticloadbalancing:x' is currently in use by a listener or a rule";
    assert_eq!(delete_after_a_neighbor(&(failures(target_group, 18) + "get {}"), 0).await, (false, 91.0));
}

#[tokio::test(start_paused = true)]
async fn a_create_is_retried_while_aws_does_not_see_a_new_neighbor() {
    for (failure, subnet, retried) in [
        ("InvalidRequest#The subnet ID 'subnet-1' does not exist", "", true),
        ("NotFound#Invalid reference", "arn:aws:ec2:eu-west-1:111122223333:subnet/subnet-1", true),
        ("InvalidRequest#The subnet ID 'subnet-2' does not exist", "subnet-2", false),
        ("InvalidRequest#The range is outside subnet-1", "subnet-1", false),
    ] {
        let retry = if retried { "create SUCCESS@q-1\nget {}" } else { "" };
        let harness = Harness::new(
            &format!("create SUCCESS@subnet-1\nget {{}}\ncreate IN_PROGRESS\nstatus FAILED/{failure}\n{retry}"),
            25,
        );
        harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.unwrap();
        let created =
            harness.client.create(&operation(HOUR), &json!({"SubnetId": subnet}), &Outline::default()).await.0;
        assert_eq!(created.is_ok(), retried, "{failure}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn a_replacement_is_retried_while_aws_still_sees_the_old_resource() {
    for (failure, name, retried) in [
        ("FAILED@orders/AlreadyExists#exists", "orders", true),
        ("FAILED/InvalidRequest#You must wait 60 seconds after deleting a queue", "orders", true),
        ("FAILED@other/AlreadyExists#exists", "other", false),
    ] {
        let retry = if retried { "create SUCCESS@q-1\nget {}" } else { "" };
        let harness = Harness::new(&format!("delete SUCCESS\ncreate IN_PROGRESS\nstatus {failure}\n{retry}"), 25);
        harness
            .client
            .delete(&operation(HOUR), "https://sqs.example/111122223333/orders", RecordedCreate::default())
            .await
            .unwrap();
        let created = harness.client.create(&operation(HOUR), &json!({"QueueName": name}), &Outline::default()).await.0;
        assert_eq!(created.is_ok(), retried, "{failure}");
        assert!(!harness.notices().join("\n").contains("left"), "{:?}", harness.notices());
        harness.calls();
    }
}
