//! Tests each planned outcome of a request.

#![allow(clippy::unwrap_used, reason = "tests may panic")]

use std::time::Duration;

use serde_json::{Value, json};

use super::plan::{EventIdentifier, Outcome, PartialEffect, Plan};
use super::*;
use crate::api::scope::Scope;
use crate::clock::Clock;
use crate::config::{Options, Profile};
use crate::engine::store::{CallTrace, ReadLag};
use crate::schema::library::SchemaSource;

const TYPE: &str = "Test::Life::Thing";

/// Creates an emulator whose operations take one to five seconds on a manual clock.
fn core() -> (Core, Clock) {
    let text = json!({"type": "string"});
    let schema = json!({
        "typeName": TYPE,
        "properties": {"Name": text, "Arn": text, "Status": text, "A": text, "B": text, "C": text, "D": text},
        "primaryIdentifier": ["/properties/Name"],
        "readOnlyProperties": ["/properties/Arn", "/properties/Status"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    });
    let clock = Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000));
    let options = Options { clock: clock.clone(), profile: Profile::realistic(), ..Options::default() };
    (Core::new(&SchemaSource::Texts(vec![schema.to_string()]), options).unwrap(), clock)
}

fn send(core: &Core, operation: &str, body: Value) -> Value {
    let scope = Scope::new("123456789012", "eu-west-1");
    let (trace, fault) = (CallTrace::default(), std::cell::Cell::new(None));
    let call = crate::operations::Call { core, scope: &scope, operation, principal: "", trace: &trace, fault: &fault };
    crate::operations::call(&call, &body).unwrap_or_else(|error| json!({"error": error.to_string()}))
}

fn create(core: &Core, desired: Value) -> String {
    let response = send(core, "CreateResource", json!({"TypeName": TYPE, "DesiredState": desired.to_string()}));
    response["ProgressEvent"]["RequestToken"].as_str().unwrap_or_else(|| panic!("{response}")).to_owned()
}

fn update(core: &Core, patch: Value) -> String {
    let body = json!({"TypeName": TYPE, "Identifier": "n", "PatchDocument": patch.to_string()});
    let response = send(core, "UpdateResource", body);
    response["ProgressEvent"]["RequestToken"].as_str().unwrap_or_else(|| panic!("{response}")).to_owned()
}

fn poll_once(core: &Core, token: &str) -> Value {
    send(core, "GetResourceRequestStatus", json!({"RequestToken": token}))["ProgressEvent"].clone()
}

fn model(core: &Core) -> Option<Value> {
    let response = send(core, "GetResource", json!({"TypeName": TYPE, "Identifier": "n"}));
    serde_json::from_str(response["ResourceDescription"]["Properties"].as_str()?).ok()
}

fn replan(core: &Core, token: &str, change: impl FnOnce(&mut Plan)) {
    core.txn().change(token, |request| change(&mut request.plan)).unwrap();
}

fn failed(left: PartialEffect, identifier: EventIdentifier) -> Outcome {
    Outcome::Failed { code: HandlerErrorCode::NotStabilized, message: None, at: 0.5, left, identifier }
}

/// Runs a create with the given outcome and returns its final event and the stored model.
fn run_create(outcome: Outcome, desired: Value) -> (Value, Option<Value>) {
    let (core, clock) = core();
    let token = create(&core, desired);
    replan(&core, &token, |plan| plan.outcome = outcome);
    clock.advance(Duration::from_secs(5));
    (poll_once(&core, &token), model(&core))
}

fn full() -> Value {
    json!({"Name": "n", "A": "1", "B": "1", "C": "1", "D": "1"})
}

#[test]
fn failed_create_applies_the_planned_changes() {
    let part = |fraction| PartialEffect::Part { fraction, status: Some("CREATE_FAILED".to_owned()) };
    for (left, count, status) in [
        (PartialEffect::Nothing, None, None),
        (PartialEffect::Everything, Some(4), None),
        (part(0.5), Some(2), Some("CREATE_FAILED")),
        (part(0.0), Some(0), Some("CREATE_FAILED")),
        (part(1.0), Some(4), Some("CREATE_FAILED")),
    ] {
        let (event, model) = run_create(failed(left.clone(), EventIdentifier::AsReal), full());
        assert_eq!(
            (&event["OperationStatus"], &event["ErrorCode"], &event["Identifier"], &event["StatusMessage"]),
            (
                &json!("FAILED"),
                &json!("NotStabilized"),
                &json!("n"),
                &json!("Resource of type 'Test::Life::Thing' with identifier 'n' did not stabilize.")
            ),
            "{left:?}"
        );
        assert_eq!(event.get("ResourceModel"), None);
        let characters = |model: &Value| ["A", "B", "C", "D"].iter().filter(|name| model.get(**name).is_some()).count();
        assert_eq!(model.as_ref().map(characters), count, "{left:?}: {model:?}");
        if let Some(model) = model {
            assert_eq!((&model["Name"], model["Arn"].is_string()), (&json!("n"), true), "{model}");
            assert!(status.is_none_or(|status| model["Status"] == status), "{model}");
        }
    }
}

#[test]
fn failure_events_include_identifiers_as_planned() {
    let unnamed = || json!({"A": "1"});
    for (desired, visibility, expected) in [
        (full(), EventIdentifier::AsReal, true),
        (full(), EventIdentifier::Ghost, true),
        (full(), EventIdentifier::Nobody, false),
        (unnamed(), EventIdentifier::Ghost, true),
        (unnamed(), EventIdentifier::Nobody, false),
    ] {
        let (event, _) = run_create(failed(PartialEffect::Nothing, visibility), desired.clone());
        assert_eq!(event.get("Identifier").is_some(), expected, "{desired} {visibility:?}: {event}");
    }
}

#[test]
fn failures_occur_at_their_fraction_of_the_duration() {
    let (core, clock) = core();
    let token = create(&core, full());
    replan(&core, &token, |plan| {
        plan.duration = Duration::from_secs(4);
        plan.outcome = failed(PartialEffect::Nothing, EventIdentifier::AsReal);
    });
    clock.advance(Duration::from_millis(1_999));
    assert_eq!(poll_once(&core, &token)["OperationStatus"], "IN_PROGRESS");
    clock.advance(Duration::from_secs(60));
    let event = poll_once(&core, &token);
    assert_eq!((&event["OperationStatus"], &event["EventTime"]), (&json!("FAILED"), &json!(1_700_000_002.0)));
}

#[test]
fn dropped_values_stay_unchanged() {
    let dropped = || Outcome::Dropped { paths: vec!["/properties/B".to_owned(), "/properties/Name".to_owned()] };
    let (event, created) = run_create(Outcome::Dropped { paths: vec!["/properties/B".to_owned()] }, full());
    assert_eq!(event["OperationStatus"], "SUCCESS");
    assert_eq!(created.unwrap().get("B"), None);
    let (core, clock) = core();
    create(&core, full());
    clock.advance(Duration::from_secs(5));
    let patch = json!([{"op": "replace", "path": "/A", "value": "2"}, {"op": "replace", "path": "/B", "value": "2"}]);
    let token = update(&core, patch);
    replan(&core, &token, |plan| plan.outcome = dropped());
    clock.advance(Duration::from_secs(5));
    assert_eq!(poll_once(&core, &token)["OperationStatus"], "SUCCESS");
    let model = model(&core).unwrap();
    assert_eq!((&model["A"], &model["B"], &model["Name"]), (&json!("2"), &json!("1"), &json!("n")));
}

#[test]
fn failed_update_applies_a_fraction_of_the_changes() {
    for (left, changed) in [
        (PartialEffect::Nothing, 0),
        (PartialEffect::Part { fraction: 0.5, status: None }, 2),
        (PartialEffect::Everything, 4),
    ] {
        let (core, clock) = core();
        create(&core, full());
        clock.advance(Duration::from_secs(5));
        let operation = |name: &str| json!({"op": "replace", "path": format!("/{name}"), "value": "2"});
        let token = update(&core, ["A", "B", "C", "D"].iter().map(|name| operation(name)).collect());
        replan(&core, &token, |plan| plan.outcome = failed(left.clone(), EventIdentifier::AsReal));
        clock.advance(Duration::from_secs(5));
        assert_eq!(poll_once(&core, &token)["OperationStatus"], "FAILED");
        let model = model(&core).unwrap();
        let count = ["A", "B", "C", "D"].iter().filter(|name| model[**name] == "2").count();
        assert_eq!(count, changed, "{left:?}: {model}");
    }
}

#[test]
fn pending_request_runs_or_is_cancelled_immediately() {
    let (core, clock) = core();
    let pending = |token: &str| {
        core.txn().change(token, |request| {
            request.status = Status::Pending;
            request.started = None;
            request.plan.interval = Duration::from_secs(2);
        });
    };
    let token = create(&core, full());
    pending(&token);
    let event = poll_once(&core, &token);
    assert_eq!((&event["OperationStatus"], &event["RetryAfter"]), (&json!("PENDING"), &json!(1_700_000_002.0)));
    clock.advance(Duration::from_secs(2));
    let event = poll_once(&core, &token);
    assert_eq!((&event["OperationStatus"], &event["EventTime"]), (&json!("IN_PROGRESS"), &json!(1_700_000_002.0)));
    clock.advance(Duration::from_secs(5));
    assert_eq!(poll_once(&core, &token)["OperationStatus"], "SUCCESS");

    let token = create(&core, json!({"Name": "other"}));
    pending(&token);
    let cancelled = send(&core, "CancelResourceRequest", json!({"RequestToken": token}));
    assert_eq!(cancelled["ProgressEvent"]["OperationStatus"], "CANCEL_COMPLETE");
    clock.advance(Duration::from_secs(60));
    let missing = send(&core, "GetResource", json!({"TypeName": TYPE, "Identifier": "other"}));
    assert!(missing["error"].as_str().unwrap().starts_with("ResourceNotFoundException"), "{missing}");
    create(&core, json!({"Name": "other"}));
}

#[test]
fn a_stuck_request_stays_until_it_is_released() {
    let (core, clock) = core();
    let token = create(&core, full());
    replan(&core, &token, |plan| plan.stuck = true);
    clock.advance(Duration::from_secs(24 * 3_600));
    assert_eq!(poll_once(&core, &token)["OperationStatus"], "IN_PROGRESS");
    replan(&core, &token, |plan| plan.stuck = false);
    assert_eq!(poll_once(&core, &token)["OperationStatus"], "SUCCESS");
}

#[test]
fn generated_identifiers_appear_partway_through() {
    let (core, clock) = core();
    let token = create(&core, json!({}));
    replan(&core, &token, |plan| {
        plan.duration = Duration::from_secs(10);
        plan.identifier_at = Duration::from_secs(3);
    });
    for (seconds, is_known) in [(0, false), (2, false), (1, true), (6, true)] {
        clock.advance(Duration::from_secs(seconds));
        let event = poll_once(&core, &token);
        assert_eq!(
            (&event["OperationStatus"], event.get("Identifier").is_some()),
            (&json!("IN_PROGRESS"), is_known),
            "{event}"
        );
    }
}

#[test]
fn read_lag_starts_when_the_request_finishes() {
    let (core, clock) = core();
    let token = create(&core, full());
    replan(&core, &token, |plan| {
        plan.duration = Duration::from_secs(1);
        plan.read_lag = Some(ReadLag { missing_until: 2_000, ..ReadLag::default() });
    });
    clock.advance(Duration::from_secs(60));
    let table = core.table_key(&Scope::new("123456789012", "eu-west-1"), TYPE);
    let read_lag = core.txn().resource(&table, "n").and_then(|resource| resource.read_lag.clone()).unwrap();
    assert_eq!((read_lag.missing_until, read_lag.unlisted_until), (1_700_000_003_000, 0));
}
