//! CloudFormation exports: the admin endpoint that sets them, and ListExports.

use super::{Client, Response, element, elements, start, start_in};
use emulator::{Options, Switches};
use serde_json::{Value, json};

const SCOPE: &str = "account=123456789012&region=eu-west-1";

fn put(client: &Client, exports: &Value) -> Response {
    client.send("PUT", &format!("/_emu/exports?{SCOPE}"), "", &exports.to_string())
}

fn list(client: &Client, token: &str) -> String {
    let form = format!("Version=2010-05-15&Action=ListExports&NextToken={}", token.replace('=', "%3D"));
    client.query("cloudformation", client.account, &form).text
}

#[test]
fn exports_are_listed_in_pages_of_100() {
    let client = start(Options::default());
    let names: Vec<String> = (0..200).map(|index| format!("network:subnet-{index:03}")).collect();
    assert_eq!(put(&client, &names.iter().map(|name| (name, "a<b")).collect()).status, 200);
    let first = list(&client, "");
    let second = list(&client, &element(&first, "NextToken").unwrap());
    assert_eq!(elements(&first, "Name"), names[..100]);
    assert_eq!(elements(&second, "Name"), names[100..]);
    assert_eq!(element(&second, "NextToken"), None);
    assert_eq!(element(&first, "Value").unwrap(), "a&lt;b");
    assert_eq!(element(&list(&client, "!"), "Code").unwrap(), "ValidationError");
}

#[test]
fn exports_are_scoped_replaced_persisted_and_reset() {
    let folder = tempfile::tempdir().unwrap();
    let client = start_in(folder.path(), Switches::default());
    client.send("PUT", "/_emu/exports", "", r#"{"default-region": "1"}"#);
    put(&client, &json!({"old": "1"}));
    put(&client, &json!({"new": "2"}));
    drop(client);
    let mut client = start_in(folder.path(), Switches::default());
    assert_eq!(elements(&list(&client, ""), "Name"), ["new"]);
    client.send("POST", &format!("/_emu/reset?{SCOPE}"), "", "");
    assert!(list(&client, "").contains("<Exports/>"));
    client.region = "us-east-1";
    assert_eq!(elements(&list(&client, ""), "Name"), ["default-region"]);
}

#[test]
fn invalid_exports_are_rejected_and_change_nothing() {
    let client = start(Options::default());
    put(&client, &json!({"vpc": "vpc-1"}));
    for (exports, expected) in [
        (json!({"a b": "1"}), "letters, digits, colons and hyphens"),
        (json!({"a": ""}), "must not be empty"),
        (json!({"a": 1}), "a: expected a string"),
        (json!([]), "expected an object, found an array"),
    ] {
        let response = put(&client, &exports);
        assert!(response.status == 400 && response.text.contains(expected), "{exports}: {}", response.text);
    }
    assert_eq!(elements(&list(&client, ""), "Value"), ["vpc-1"]);
}
