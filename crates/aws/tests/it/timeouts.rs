//! Custom timeouts. Uses a virtual clock.

use std::time::Duration;

use lifecycle::cloud::{CloudControl as _, RecordedCreate};

use super::script::{Harness, URN, operation};
use super::waiting::first_line;
use crate::support::calls::update;
use crate::support::models;
use crate::support::stored::UpdateRequest;

#[tokio::test(start_paused = true)]
async fn custom_timeout_covers_the_whole_operation() {
    let thing = models::resource(|model| {
        model.properties.push(models::prop("name", metadata::model::Type::String));
        model.handlers.update = Some(metadata::model::Handler { timeout_minutes: Some(60), permissions: Vec::new() });
    });
    let named = |name: &str| value::Map::from([("name".to_owned(), value::Value::from(name))]);
    let limit = Duration::from_secs(2);

    for (script, expected) in [
        ("get ...", "updating resource: GetResource did not respond within 2 s"),
        (
            "get ~1500 {\"Name\":\"a\"}\nupdate IN_PROGRESS@q-1\nstatus ...\ncancel ok\nget {\"Name\":\"a\"}",
            "updating resource: operation UPDATE did not finish within 0.5 s (last status IN_PROGRESS); it may still finish",
        ),
        (
            "get ~1500 {\"Name\":\"a\"}\nupdate ...\nget ?",
            "updating resource: operation UPDATE did not finish within 0.9 s (no response yet); it may still \
             finish",
        ),
        // A failure seen before the deadline takes precedence.
        (
            "get ~1500 {\"Name\":\"a\"}\nupdate FAILED/Throttling+60#no\nstatus FAILED/Throttling+60#no\nget {\"Name\":\"a\"}",
            "updating resource: operation UPDATE failed with \"Throttling\": no",
        ),
    ] {
        let harness = Harness::new(script, 25);
        let request = UpdateRequest {
            id: "q-1".to_owned(),
            urn: value::Urn::parse(URN).unwrap(),
            olds: named("a"),
            news: named("b"),
            old_inputs: Some(named("a")),
            ignore_changes: Vec::new(),
            timeout: Some(limit),
            preview: false,
        };
        let text = update(thing, request, &harness.client).await.unwrap_err().to_string();
        assert_eq!(first_line(&text), expected, "script {script:?}");
        assert!(harness.seconds() < 3.0, "script {script:?}: took {} s", harness.seconds());
        harness.calls();
    }

    for (script, expected) in [
        ("delete IN_PROGRESS\nstatus IN_PROGRESS\nstatus IN_PROGRESS+2\ncancel ok", "(last status IN_PROGRESS)"),
        ("delete ...", "(no response yet)"),
        ("delete IN_PROGRESS\nstatus FAILED/Throttling+60#no\nget {}", "failed with \"Throttling\": no"),
    ] {
        let harness = Harness::new(script, 25);
        let error = harness.client.delete(&operation(limit), "q-1", RecordedCreate::default()).await.unwrap_err();
        assert!(first_line(&error.message).contains(expected), "script {script:?}: {error}");
        assert!(harness.seconds() < 3.0, "script {script:?}: took {} s", harness.seconds());
        harness.calls();
    }
}
