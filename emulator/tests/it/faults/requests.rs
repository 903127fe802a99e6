//! Faults in asynchronous requests.

use super::{THING, client, desired, schema};
use crate::faults::support::Client;
use emulator::{Clock, HandlerErrorCode, Options, Profile, RequestAction, ResourceFilter, Rule};
use serde_json::{Value, json};
use std::time::{Duration, SystemTime};

#[test]
fn failures_have_the_configured_timing_and_partial_effect() {
    for (left, identifier, stored, shown) in [
        ("nothing", "as-real", None, true),
        ("everything", "as-real", Some(4), true),
        ("{ part: { fraction: 0.5, status: CREATE_FAILED } }", "as-real", Some(2), true),
        ("nothing", "ghost", None, true),
        ("nothing", "nobody", None, false),
    ] {
        let rule =
            format!("then: {{ fail: {{ code: NotStabilized, at: 0.8, left: {left}, identifier: {identifier} }} }}");
        let clock = Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000));
        let rules = Rule::read(&rule).unwrap();
        let options = Options { clock: clock.clone(), rules, profile: Profile::realistic(), ..Options::default() };
        let client = Client::start(&[schema()], options);
        let first = client.begin(THING, &desired("n"));
        assert_eq!(client.poll(&first)["OperationStatus"], "IN_PROGRESS");
        clock.advance(Duration::from_secs(1));
        let event = client.poll(&first);
        assert_eq!((&event["OperationStatus"], &event["ErrorCode"]), (&json!("FAILED"), &json!("NotStabilized")));
        assert_eq!(event.get("Identifier").is_some(), shown, "{event}");
        let left: Vec<Value> =
            client.emulator.admin().resources(&ResourceFilter::default()).into_iter().map(|one| one.model).collect();
        let letters = |model: &Value| ["A", "B", "C", "D"].iter().filter(|name| model.get(**name).is_some()).count();
        assert_eq!(left.first().map(letters), stored);
        if stored == Some(2) {
            assert_eq!(left[0]["Status"], "CREATE_FAILED");
            // The name is taken now.
            assert_eq!(client.emulator.admin().remove_rules(None), 1);
            let first = client.begin(THING, &desired("n"));
            clock.advance(Duration::from_secs(5));
            assert_eq!(client.poll(&first)["ErrorCode"], "AlreadyExists");
        }
    }
}

#[test]
fn failure_messages_can_name_the_service() {
    let (client, _) = client("then: { fail: { code: Throttling, service: true, message: Too many. } }");
    let event = client.create(THING, &desired("n"));
    let text = event["StatusMessage"].as_str().unwrap();
    assert!(
        text.starts_with("Too many. (Service: Fault, Status Code: 400, Request ID: ") && text.ends_with(')'),
        "{text}"
    );
}

#[test]
fn false_already_exists_still_creates_the_resource() {
    let (client, _) = client("then: { already-exists-lie: {} }");
    let event = client.create(THING, &desired("n"));
    assert_eq!(
        (&event["OperationStatus"], &event["ErrorCode"], &event["Identifier"]),
        (&json!("FAILED"), &json!("AlreadyExists"), &json!("n"))
    );
    assert_eq!(client.read(THING, "n")["A"], "1");
}

#[test]
fn stuck_request_can_be_released_completed_or_failed() {
    for (status, how, expected) in [
        ("IN_PROGRESS", RequestAction::Release, "SUCCESS"),
        ("PENDING", RequestAction::Release, "SUCCESS"),
        ("IN_PROGRESS", RequestAction::Complete, "SUCCESS"),
        ("PENDING", RequestAction::Complete, "SUCCESS"),
        ("IN_PROGRESS", RequestAction::Fail(HandlerErrorCode::InternalFailure, None), "FAILED"),
    ] {
        let (client, clock) = client(&format!("then: {{ stuck: {{ in: {status} }} }}"));
        let first = client.begin(THING, &desired("n"));
        clock.advance(Duration::from_secs(86_400));
        for _ in 0..3 {
            assert_eq!(client.poll(&first)["OperationStatus"], status);
        }
        let token = first["RequestToken"].as_str().unwrap();
        client.emulator.admin().drive(token, &how).unwrap();
        clock.advance(Duration::from_secs(60));
        let event = client.poll(&first);
        assert_eq!(event["OperationStatus"], expected, "{status} {how:?}");
        assert!(client.emulator.admin().drive(token, &how).is_err(), "it has ended");
    }
    // With `timeout`, the handler's timeout ends the request.
    let clock = Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000));
    let rules = Rule::read("then: { stuck: { timeout: true } }").unwrap();
    let options = Options { clock: clock.clone(), rules, profile: Profile::realistic(), ..Options::default() };
    let client = Client::start(&[schema()], options);
    let first = client.begin(THING, &desired("n"));
    clock.advance(Duration::from_secs(299));
    assert_eq!(client.poll(&first)["OperationStatus"], "IN_PROGRESS");
    clock.advance(Duration::from_secs(1));
    assert_eq!(client.poll(&first)["ErrorCode"], "NotStabilized");
}

#[test]
fn slow_rule_extends_operations() {
    for (slow, seconds) in [("factor: 10", 11), ("class: slow", 11), ("class: instant", 0)] {
        let clock = Clock::manual(SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000));
        let rules = Rule::read(&format!("then: {{ slow: {{ {slow} }} }}")).unwrap();
        let profile = Profile::realistic();
        let client = Client::start(&[schema()], Options { clock: clock.clone(), rules, profile, ..Options::default() });
        let first = client.begin(THING, &desired("n"));
        if seconds > 0 {
            // Without the rule it is one second at most.
            clock.advance(Duration::from_millis(1_999));
            assert_eq!(client.poll(&first)["OperationStatus"], "IN_PROGRESS", "{slow}");
            clock.advance(Duration::from_secs(60));
        }
        assert_eq!(client.poll(&first)["OperationStatus"], "SUCCESS", "{slow}");
    }
}

#[test]
fn dropped_values_are_reported_as_success() {
    let (client, _) = client("when: { operation: update }\nthen: { drop: { paths: [/properties/A] } }");
    client.create(THING, &desired("n"));
    let patch = json!([{"op": "replace", "path": "/A", "value": "2"}, {"op": "replace", "path": "/B", "value": "2"}]);
    assert_eq!(client.finish(&client.update(THING, "n", &patch))["OperationStatus"], "SUCCESS");
    let read = client.read(THING, "n");
    assert_eq!((&read["A"], &read["B"]), (&json!("1"), &json!("2")));
}

#[test]
fn updates_containing_a_readback_value_are_rejected() {
    let (client, _) = client("then: { reject-readback: { path: /properties/B } }");
    client.create(THING, &desired("n"));
    let patch = |more: Value| json!([{"op": "replace", "path": "/A", "value": "2"}, more]);
    let rejected = client.update(THING, "n", &patch(json!({"op": "replace", "path": "/C", "value": "2"})));
    assert_eq!(
        rejected.json()["Message"],
        "Model validation failed (#/B: failed validation constraint for keyword [pattern])"
    );
    let taken = client.update(THING, "n", &patch(json!({"op": "remove", "path": "/B"})));
    assert_eq!(client.finish(&taken)["OperationStatus"], "SUCCESS");
}

#[test]
fn hooks_fail_requests_and_report_their_reason() {
    for (mode, status, last) in [
        ("FAIL", "HOOK_COMPLETE_FAILED", "FAILED"),
        ("WARN", "HOOK_FAILED", "SUCCESS"),
        ("FAIL", "HOOK_COMPLETE_SUCCEEDED", "SUCCESS"),
    ] {
        let (client, _) = client(&format!(
            "then: {{ hook: {{ type-name: 'Own::Guard::Names', status: {status}, failure-mode: {mode}, message: no such names }} }}"
        ));
        let event = client.create(THING, &desired("n"));
        assert_eq!(event["OperationStatus"], last, "{event}");
        assert!(event["HooksRequestToken"].is_string());
        if last == "FAILED" {
            assert_eq!(event["StatusMessage"], "The following hook(s) failed: [Own::Guard::Names]");
        }
        let response = client.call("GetResourceRequestStatus", &json!({"RequestToken": event["RequestToken"]})).json();
        let hook = &response["HooksProgressEvent"][0];
        for (field, expected) in [
            ("HookTypeName", "Own::Guard::Names"),
            ("HookTypeArn", "arn:aws:cloudformation:eu-west-1:123456789012:type/hook/Own-Guard-Names"),
            ("InvocationPoint", "CREATE_PRE_PROVISION"),
            ("HookStatus", status),
            ("HookStatusMessage", "no such names"),
            ("FailureMode", mode),
        ] {
            assert_eq!(hook[field], expected, "{hook}");
        }
        assert_eq!(client.emulator.admin().resources(&ResourceFilter::default()).len(), usize::from(last == "SUCCESS"));
    }
}
