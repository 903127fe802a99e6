//! Errors for malformed admin request bodies name the field, the cause and the position.

use emulator::Options;
use serde_json::json;

use crate::support::Client;

const TYPE: &str = "Test::Admin::Thing";

fn start() -> Client {
    let schema = json!({
        "typeName": TYPE,
        "properties": {"Name": {"type": "string"}},
        "primaryIdentifier": ["/properties/Name"],
        "handlers": {"create": {}, "read": {}, "delete": {}},
    });
    Client::start(&[schema], Options::default())
}

#[track_caller]
fn check(client: &Client, route: &str, body: &str, expected: &str) {
    let (method, endpoint) = route.split_once(' ').unwrap();
    let response = client.send(method, &format!("/_emu/{endpoint}"), "", body);
    assert!(response.status == 400 && response.text.contains(expected), "{route} {body}: {}", response.text);
}

#[test]
fn snapshot_errors_name_the_field_cause_and_position() {
    let client = start();
    client.create(TYPE, &json!({"Name": "n"}));
    let admin = client.emulator.admin();
    for (value, found) in [(json!("1"), "a string"), (json!(null), "null"), (json!(-1), "integer `-1`")] {
        let mut snapshot = admin.export(None);
        snapshot["resources"][0]["resource"]["created"] = value;
        let expected = format!("resources[0].resource.created: expected a non-negative integer, found {found}");
        assert_eq!(admin.import(&snapshot, None).unwrap_err().to_string(), format!("invalid snapshot: {expected}"));
        let body = format!("{snapshot:#}");
        let line = body.lines().position(|line| line.contains("\"created\"")).unwrap() + 1;
        check(&client, "PUT snapshot", &body, &format!("{expected} at line {line} column"));
    }
}

#[test]
fn every_json_body_reports_its_invalid_field() {
    let client = start();
    for (route, body, expected) in [
        ("POST generate", r#"{"type": 1}"#, "type: expected a string, found integer `1` at line 1 column 10"),
        ("POST generate", "{\n\"type\": \"a\",\n}", "not valid JSON at line 3 column 1"),
        ("POST generate", "true", "expected an object, found boolean"),
        ("POST resources", r#"{"account": 123456789012}"#, "account: expected a string"),
        ("POST drift", r#"{"patch": [], "region": []}"#, "region: expected a string, found an array"),
        ("POST drift/random", r#"{"count": "1"}"#, "count: expected a non-negative integer, found a string"),
        ("POST drift/random", r#"{"account": 123456789012}"#, "account: expected a string"),
        ("POST clock/advance", r#"{"seconds": null}"#, "seconds: expected a number, found null"),
        ("POST requests/t/fail", r#"{"code": "NotFound", "message": {}}"#, "message: expected a string"),
        ("PUT exports", r#"{"Port": 80}"#, "Port: expected a string"),
        ("PUT functions", r#"[{"name": "f", "times": "1"}]"#, "[0].times: expected a non-negative integer"),
        ("POST rules", r#"{"when": {"nth": "x"}}"#, "when.nth: expected a non-negative integer"),
        ("POST rules", "when: { nth: x }", "rule:1:14: expected a non-negative integer"),
        ("POST rules/replay", r#"[{"decisions": [{"rule": 1}]}]"#, "entry 0: decisions: [0].rule: expected a string"),
        ("POST rules/replay", "{}\n{,}", "not valid JSON at line 2 column 2"),
    ] {
        check(&client, route, body, expected);
    }
}

#[test]
fn bodies_may_have_a_byte_order_mark_and_crlf() {
    let client = start();
    let snapshot = format!("\u{feff}{:#}", client.emulator.admin().export(None)).replace('\n', "\r\n");
    assert_eq!(client.send("PUT", "/_emu/snapshot", "", &snapshot).status, 200);
    assert_eq!(client.send("POST", "/_emu/rules", "", "\u{feff}- then: twice\r\n").status, 201);
}
