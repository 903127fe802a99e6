//! Checks error messages against vectors that other crates share.

use crate::support;

use emulator::Options;
use serde::Deserialize;
use serde_json::{Value, json};
use support::{Client, Response};

#[derive(Deserialize)]
struct Messages {
    schema: Value,
    bare: Value,
    existing: Value,
    cases: Vec<Case>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    about: String,
    create: Option<Value>,
    update: Option<Value>,
    call: Option<String>,
    body: Option<Value>,
    error: Option<String>,
    failure: Option<String>,
    text: String,
}

fn response(client: &Client, type_name: &str, case: &Case) -> Response {
    match case {
        Case { create: Some(desired), .. } => {
            client.call("CreateResource", &json!({"TypeName": type_name, "DesiredState": desired.to_string()}))
        }
        Case { update: Some(patch), .. } => client.update(type_name, "here", patch),
        _ => client.call(case.call.as_ref().unwrap(), case.body.as_ref().unwrap()),
    }
}

#[test]
fn error_messages_match_aws() {
    let messages: Messages = serde_saphyr::from_str(include_str!("../../../tests/vectors/messages.yaml")).unwrap();
    let type_name = messages.schema["typeName"].as_str().unwrap().to_owned();
    let client = Client::start(&[messages.schema, messages.bare], Options::default());
    assert_eq!(client.create(&type_name, &messages.existing)["OperationStatus"], "SUCCESS");
    assert!(messages.cases.len() >= 45);
    let mut invalid = Vec::new();
    for case in &messages.cases {
        let response = response(&client, &type_name, case);
        let (code, text) = match &case.error {
            Some(_) => {
                let error = response.json();
                let code = error["__type"].as_str().unwrap_or_default().rsplit('#').next().unwrap().to_owned();
                (code, error["Message"].as_str().unwrap_or_default().to_owned())
            }
            None => {
                let event = client.finish(&response);
                (
                    event["ErrorCode"].as_str().unwrap_or_default().to_owned(),
                    event["StatusMessage"].as_str().unwrap_or_default().to_owned(),
                )
            }
        };
        let expected = (case.error.as_ref().or(case.failure.as_ref()).unwrap(), &case.text);
        let is_equal = match expected.1.split_once("{token}") {
            // A token has 36 characters.
            Some((before, after)) => {
                text.starts_with(before) && text.ends_with(after) && text.len() == before.len() + 36 + after.len()
            }
            None => *expected.1 == text,
        };
        if *expected.0 != code || !is_equal {
            invalid
                .push(format!("{}\n  expected {}: {}\n  found    {code}: {text}", case.about, expected.0, expected.1));
        }
    }
    assert!(invalid.is_empty(), "{} of {}:\n{}", invalid.len(), messages.cases.len(), invalid.join("\n"));
}
