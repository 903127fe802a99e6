//! Failures that other requests of the same process explain, whatever their wording.

use std::time::Duration;

use lifecycle::cloud::{CloudControl as _, CreateFailure, Operation};
use lifecycle::state::Outline;
use serde_json::json;
use tokio::time::sleep;

use crate::script::{HOUR, Harness, operation};

const ROUTE: &str = "route table rtb-1 and network gateway igw-1 belong to different networks";
/// The schema of `AWS::EC2::EIP` asks for a dependency on the gateway's attachment too.
const ADDRESS: &str = "Network vpc-1 is not attached to any internet gateway";
const STREAM: &str = "Cannot access stream s. Please ensure the role can perform the GetRecords action on your stream.";
const LOG_DESTINATION: &str = "The state machine IAM Role is not authorized to access the Log Destination";

/// Returns a harness whose client has just created a VPC with its gateway.
async fn with_network(script: &str) -> Harness {
    let harness =
        Harness::new(&format!("create SUCCESS@vpc-1\nget {{}}\ncreate SUCCESS@igw-1\nget {{}}\n{script}"), 25);
    for _ in 0..2 {
        create(&harness, 0).await.unwrap();
    }
    harness
}

/// Returns a harness whose client created a role `age` seconds ago.
async fn with_role(script: &str, age: u64) -> Harness {
    let harness = Harness::new(&format!("create SUCCESS@worker\nget {{}}\n{script}"), 25);
    harness
        .client
        .create(&Operation { type_name: "AWS::IAM::Role", ..operation(HOUR) }, &json!({}), &Outline::default())
        .await
        .0
        .unwrap();
    sleep(Duration::from_secs(age)).await;
    harness
}

/// Starts a create after `delay` seconds, and returns its identifier.
async fn create(harness: &Harness, delay: u64) -> Result<String, CreateFailure> {
    sleep(Duration::from_secs(delay)).await;
    harness.client.create(&operation(HOUR), &json!({}), &Outline::default()).await.0.map(|created| created.identifier)
}

/// A request that fails at once. The client then polls for the details, which `status` has.
fn failed(status: &str) -> String {
    format!("create FAILED\nstatus {status}\n")
}

/// A rejection that asks for the next attempt in five seconds.
fn rejection(message: &str) -> String {
    failed(&format!("FAILED/InvalidRequest+5#{message}"))
}

#[tokio::test(start_paused = true)]
async fn create_that_overtakes_a_sibling_is_retried_until_once_after_it() {
    for message in [ROUTE, ADDRESS] {
        let rejected = rejection(message);
        for (last, is_created) in [("create SUCCESS@r-1\nget {}", true), (rejected.as_str(), false)] {
            let script = format!("create ~15000 SUCCESS@attachment\n{rejected}{rejected}{rejected}get {{}}\n{last}");
            let harness = with_network(&script).await;
            let (attachment, route) = tokio::join!(create(&harness, 0), create(&harness, 1));
            assert_eq!((attachment.is_ok(), route.is_ok()), (true, is_created), "{message}");
            harness.calls();
        }
    }
}

#[tokio::test(start_paused = true)]
async fn sibling_that_ends_during_the_attempt_earns_a_retry_only_by_succeeding() {
    let late = failed(&format!("~9000 FAILED/InvalidRequest#{ROUTE}"));
    for (script, is_created) in [
        (format!("create ~5000 SUCCESS@attachment\n{late}\nget {{}}\ncreate SUCCESS@r-1\nget {{}}"), true),
        (failed("~5000 FAILED/InvalidRequest#bad") + &late, false),
    ] {
        let harness = with_network(&script).await;
        assert_eq!(tokio::join!(create(&harness, 0), create(&harness, 1)).1.is_ok(), is_created);
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn mistake_fails_within_its_window_beside_a_slow_create() {
    for (failures, seconds) in [
        (rejection(ROUTE).repeat(19), 91.0),
        (rejection("route table rtb-2 and network gateway igw-2 belong to different networks"), 1.0),
        (rejection("User u is not authorized to perform: ec2:CreateRoute on igw-1"), 1.0),
        (failed("FAILED/AlreadyExists#igw-1 already has it"), 1.0),
        (failed("FAILED/InternalFailure#no handler for igw-1"), 1.0),
    ] {
        let harness = with_network(&format!("create ~1800000 SUCCESS@database\n{failures}\nget {{}}")).await;
        let mistake = async { (create(&harness, 1).await.is_ok(), harness.seconds().round()) };
        assert_eq!(tokio::join!(create(&harness, 0), mistake).1, (false, seconds), "{failures}");
        harness.calls();
    }
}

#[tokio::test(start_paused = true)]
async fn mistakes_do_not_wait_for_each_other() {
    // Every attempt ends while the other create is running.
    let harness = with_network(&failed(&format!("~20000 FAILED/InvalidRequest+1#{ROUTE}")).repeat(3)).await;
    let (first, second) = tokio::join!(create(&harness, 0), create(&harness, 10));
    assert!(first.is_err() && second.is_err());
    harness.calls();

    let harness = with_network(&rejection(ROUTE)).await;
    assert!(create(&harness, 0).await.is_err());
    harness.calls();
}

/// A read can miss a new resource, so a generated identifier rules out another request.
#[tokio::test(start_paused = true)]
async fn create_that_reported_a_generated_identifier_is_not_repeated() {
    for (read, is_recorded) in [("get {}\n", true), ("get !ResourceNotFoundException\n", false)] {
        let failure = |message| failed(&format!("FAILED@nat-0a1/InvalidRequest#{message}\n{read}"));
        let harness = with_network(&format!("create ~60000 SUCCESS@attachment\n{}get {{}}", failure(ADDRESS))).await;
        let beside_sibling = tokio::join!(create(&harness, 0), create(&harness, 1)).1;
        harness.calls();
        let harness = with_role(&failure(STREAM), 0).await;
        let after_role = create(&harness, 0).await;
        harness.calls();
        for outcome in [beside_sibling, after_role] {
            assert_eq!(matches!(outcome.unwrap_err(), CreateFailure::Partial { .. }), is_recorded);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn rejection_that_mentions_iam_is_retried_shortly_after_a_write_to_iam() {
    for (code, message, age, is_retried) in [
        ("InvalidRequest", STREAM, 0, true),
        ("AccessDenied", LOG_DESTINATION, 0, true),
        ("GeneralServiceException", "Insufficient permissions to reach the source", 0, true),
        ("InvalidRequest", "The principal could not be verified", 0, true),
        ("InvalidRequest", STREAM, 121, false),
        ("InvalidRequest", "The batch size is too large", 0, false),
    ] {
        let retry = if is_retried { "create SUCCESS@m-1\nget {}" } else { "" };
        let harness = with_role(&failed(&format!("FAILED/{code}#{message}\n{retry}")), age).await;
        assert_eq!(create(&harness, 0).await.is_ok(), is_retried, "{message}");
        harness.calls();
    }
    let harness = with_role(&rejection(STREAM).repeat(19), 0).await;
    assert!(create(&harness, 0).await.is_err());
    assert_eq!(harness.seconds().round(), 90.0);
    harness.calls();
}
