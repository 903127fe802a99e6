//! Reads that return `errors-5xx` when the metric filter `errors` is requested.

use lifecycle::Code;
use lifecycle::cloud::{CloudControl as _, CreateFailure, Operation, RecordedCreate};
use lifecycle::state::Outline;
use serde_json::{Value as Json, json};

use crate::script::{HOUR, Harness, URN, operation};
use crate::support::calls;
use crate::support::stored::{Failure, ReadRequest, UpdateRequest};
use crate::support::values::{props, state};

const TYPE: &str = "AWS::Logs::MetricFilter";
const ID: &str = "app|errors";
const OWN: &str = r#"get {"LogGroupName":"app","FilterName":"errors","FilterPattern":"ERROR"}"#;
const OTHER: &str = r#"get {"LogGroupName":"app","FilterName":"errors-5xx","FilterPattern":"5??"}"#;

fn harness(script: &[&str]) -> Harness {
    let mut harness = Harness::new(&script.join("\n"), 25);
    harness.client = harness.client.with_types(generated::resource_by_cfn);
    harness
}

fn call() -> Operation<'static> {
    Operation { type_name: TYPE, ..operation(HOUR) }
}

fn inputs(pattern: &str) -> Json {
    json!({"logGroupName": "app", "filterName": "errors", "filterPattern": pattern})
}

#[tokio::test(start_paused = true)]
async fn refresh_and_import_find_only_the_requested_resource() {
    for properties in [None, Some(state(inputs("ERROR"), inputs("ERROR")))] {
        for (response, exists) in [(OWN, true), (OTHER, false)] {
            let (harness, urn, properties) =
                (harness(&[response]), value::Urn::parse(URN).unwrap(), properties.clone());
            let request = ReadRequest { id: ID.to_owned(), urn, properties, inputs: None, timeout: None };
            let found = calls::read(generated::resource_by_cfn(TYPE).unwrap(), request, &harness.client).await;
            assert_eq!(found.unwrap().is_some(), exists, "{response}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn refresh_drops_every_kind_of_log_resource_whose_handler_searches_by_prefix() {
    for (type_name, id, name, in_group) in [
        ("AWS::Logs::SubscriptionFilter", "errors|app", "FilterName", true),
        ("AWS::Logs::LogStream", "app|errors", "LogStreamName", true),
        ("AWS::Logs::Destination", "errors", "DestinationName", false),
        ("AWS::Logs::LogGroup", "errors", "LogGroupName", false),
    ] {
        let resource = generated::resource_by_cfn(type_name).unwrap();
        let model =
            |value: &str| if in_group { json!({"LogGroupName": "app", name: value}) } else { json!({name: value}) };
        let inputs = lifecycle::model::convert::from_cfn(&model("errors"), resource.properties()).unwrap();
        let inputs = value::json::to_json(&inputs.into()).unwrap();

        for (returned, exists) in [("errors", true), ("errors-5xx", false)] {
            let harness = harness(&[&format!("get {}", model(returned))]);
            let (urn, properties) = (value::Urn::parse(URN).unwrap(), Some(state(inputs.clone(), inputs.clone())));
            let request = ReadRequest { id: id.to_owned(), urn, properties, inputs: None, timeout: None };
            let found = calls::read(resource, request, &harness.client).await;
            assert_eq!(found.unwrap().is_some(), exists, "{type_name} {returned}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn update_does_not_patch_the_model_of_another_resource() {
    let harness = harness(&[OTHER]);
    let request = UpdateRequest {
        id: ID.to_owned(),
        urn: value::Urn::parse(URN).unwrap(),
        olds: state(inputs("ERROR"), inputs("ERROR")),
        news: props(inputs("FATAL")),
        old_inputs: None,
        ignore_changes: Vec::new(),
        timeout: None,
        preview: false,
    };
    let failure = calls::update(generated::resource_by_cfn(TYPE).unwrap(), request, &harness.client).await;
    assert!(matches!(failure, Err(Failure::Refused { code: Code::NotFound, .. })), "{failure:?}");
    assert_eq!(harness.calls(), "get");
}

#[tokio::test(start_paused = true)]
async fn create_takes_the_name_as_free_and_waits_for_its_own_model() {
    let desired = json!({"LogGroupName": "app", "FilterName": "errors"});
    let succeeding = harness(&[OTHER, "create SUCCESS@app|errors", OTHER, OWN]);
    assert_eq!(
        succeeding.client.create(&call(), &desired, &Outline::default()).await.0.unwrap().model["FilterName"],
        "errors"
    );

    let failure = "create IN_PROGRESS\nstatus FAILED@app|errors/AccessDenied";
    let halfway = harness(&[OTHER, failure, OWN]).client.create(&call(), &desired, &Outline::default()).await.0;
    assert!(matches!(halfway, Err(CreateFailure::Partial { .. })), "{halfway:?}");
    let nothing = harness(&[OTHER, failure, OTHER]).client.create(&call(), &desired, &Outline::default()).await.0;
    assert!(matches!(nothing, Err(CreateFailure::Nothing(_))), "{nothing:?}");
}

#[tokio::test(start_paused = true)]
async fn failed_delete_succeeds_if_only_another_resource_is_left() {
    for (response, is_deleted) in [(OWN, false), (OTHER, true)] {
        let harness = harness(&["delete IN_PROGRESS\nstatus FAILED/InvalidRequest", response]);
        assert_eq!(
            harness.client.delete(&call(), ID, RecordedCreate::default()).await.is_ok(),
            is_deleted,
            "{response}"
        );
    }
}
