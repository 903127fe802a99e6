//! Create, including partial failures.

use std::time::Duration;

use lifecycle::cloud::CreateFailure;
use lifecycle::{Code, CreateRequest, DeleteRequest};
use metadata::model::Handler;
use metadata::model::Type::{Integer, String as Text};
use serde_json::{Value as Json, json};

use crate::operations::fake_cloud::{FakeCloud, service_error};
use crate::operations::models::*;
use crate::operations::types;
use crate::operations::values::{props, state, urn};
use crate::support::calls::{create, delete, read};
use crate::support::stored::{Failure, ReadRequest};

fn request(inputs: Json) -> CreateRequest {
    CreateRequest { urn: urn("thing"), properties: props(inputs), timeout: None, preview: false }
}

#[tokio::test]
async fn create_returns_outputs_and_checkpoint() {
    let cloud = FakeCloud::default();
    cloud.with(|script| {
        script.made = Some(json!({ "Arn": "arn" }));
        script.hidden = vec!["/Code/ImageUri"];
    });
    let inputs = json!({ "code": { "imageUri": "img" }, "role": "r" });
    let response = create(types::function(), request(inputs.clone()), &cloud).await.unwrap();
    assert_eq!(response.id, "id-1");
    let outputs = json!({ "code": { "imageUri": "img" }, "role": "r", "arn": "arn" });
    assert_eq!(response.properties, state(outputs, inputs));
    assert_eq!(cloud.requests(), [("create", json!({ "Code": { "ImageUri": "img" }, "Role": "r" }))]);
}

#[tokio::test]
async fn an_identifier_once_seen_is_never_lost() {
    let partial = |model: Option<Json>| CreateFailure::Partial {
        identifier: "rtbassoc-1".to_owned(),
        model,
        error: service_error("NotStabilized", "did not stabilize"),
    };
    let check = async |failure, mut expected: Json| {
        let pending = json!({ "create": "failed" });
        expected["__pending"] = pending.clone();
        let cloud = FakeCloud::default();
        cloud.with(|script| script.create_failure = Some(failure));
        match create(types::role(), request(json!({ "description": "d" })), &cloud).await {
            Err(Failure::InitFailed { id, properties, inputs, message }) => {
                assert_eq!(id, "rtbassoc-1");
                assert!(message.starts_with("creating resource: did not stabilize\n  more: "), "{message}");
                assert_eq!(inputs, props(json!({ "description": "d" })));
                assert_eq!(properties, state(expected, json!({ "description": "d" })));

                // The next refresh reads the live state.
                cloud.with(|script| script.model = Some(json!({ "Description": "d", "Arn": "y" })));
                let request = ReadRequest {
                    id,
                    urn: urn("thing"),
                    properties: Some(properties),
                    inputs: Some(inputs),
                    timeout: None,
                };
                let Err(Failure::InitFailed { id, properties, .. }) = read(types::role(), request, &cloud).await else {
                    panic!("the refresh erased the failure")
                };
                let outputs = json!({ "description": "d", "arn": "y", "__pending": pending });
                assert_eq!((id.as_str(), properties), ("rtbassoc-1", state(outputs, json!({ "description": "d" }))));
            }
            other => panic!("{other:?}"),
        }
    };

    check(partial(Some(json!({ "Description": "d", "Arn": "x" }))), json!({ "description": "d", "arn": "x" })).await;
    check(partial(None), json!({ "description": "d" })).await;
    check(partial(Some(json!("nonsense"))), json!({ "description": "d" })).await;
}

#[tokio::test]
async fn only_a_custom_timeout_bounds_the_whole_call() {
    let check = async |timeout: Option<u64>, by_schema: Option<u32>, expected: u64| {
        let resource = resource(|model| {
            model.handlers.create = Some(Handler { timeout_minutes: by_schema, permissions: Vec::new() });
        });
        let cloud = FakeCloud::default();
        let request = CreateRequest { timeout: timeout.map(Duration::from_secs), ..request(json!({})) };
        create(resource, request, &cloud).await.unwrap();
        assert_eq!(cloud.with(|script| script.deadlines.clone()), [expected]);
    };
    check(Some(30), Some(5), 30).await;
    check(None, Some(5), u64::MAX).await;
    check(None, None, u64::MAX).await;
}

#[tokio::test]
async fn unserializable_inputs_are_rejected_before_any_call() {
    let cloud = FakeCloud::default();
    let resource = resource(|model| model.properties = vec![prop("n", Integer), prop("s", Text)]);
    let check = async |inputs: Json, expected: &str| match create(resource, request(inputs), &cloud).await {
        Err(Failure::Refused { code: Code::InvalidArgument, message }) => {
            assert_eq!(message, format!("failed to convert value for aws-native:test:Thing: {expected}"));
        }
        other => panic!("{other:?}"),
    };
    check(json!({ "n": "x" }), "n: expected an integer, found string").await;
    check(json!({ "s": "$unknown" }), "s: output<string> cannot be sent to AWS").await;
    check(
        json!({ "n": 1e17 }),
        "n: integers beyond 2^53 lose precision; pass the value as a string if the service accepts one",
    )
    .await;
    assert!(cloud.requests().is_empty());
}

#[tokio::test]
async fn failed_delete_reports_the_cause() {
    let cloud = FakeCloud::holding(json!({}));
    cloud.with(|script| script.delete_error = Some(service_error("ResourceConflict", "in use")));
    let request = DeleteRequest {
        id: "x".to_owned(),
        urn: urn("thing"),
        state: Default::default(),
        timeout: None,
        secrets: None,
    };
    match delete(types::role(), request.clone(), &cloud).await {
        Err(Failure::Refused { message, .. }) => {
            assert!(
                message.starts_with("deleting resource: in use\n  next step: if the delete keeps failing"),
                "{message}"
            );
        }
        other => panic!("{other:?}"),
    }
    delete(types::role(), request, &cloud).await.unwrap();
    assert_eq!(cloud.with(|script| script.model.clone()), None);
}
