//! State and recovery after failed or interrupted updates.

use lifecycle::cloud::{CloudError, CloudErrorKind};
use metadata::model::Type::{Any, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};
use value::Map;

use super::{request, run};
use crate::operations::fake_cloud::{FakeCloud, service_error};
use crate::operations::models::*;
use crate::operations::types;
use crate::operations::values::{props, state, urn, val};
use crate::support::calls::{self, update};
use crate::support::stored::{DiffRequest, Failure, ReadRequest, checkpoint};

#[tokio::test]
async fn failed_update_keeps_old_state_or_returns_partial_state() {
    let check = async |applied: bool| {
        let cloud = FakeCloud::holding(json!({ "Description": "1" }));
        cloud.with(|script| script.update_error = Some((service_error("NotStabilized", "slow"), applied)));
        run(types::role(), &cloud, json!({ "description": "1" }), json!({ "description": "2" })).await
    };
    match check(false).await {
        Err(Failure::Refused { message, .. }) => {
            assert!(message.starts_with("updating resource: slow\n  more: "), "{message}");
        }
        other => panic!("{other:?}"),
    }
    match check(true).await {
        Err(Failure::InitFailed { id, properties, inputs, .. }) => {
            assert_eq!(id, "id-1");
            assert_eq!(inputs, props(json!({ "description": "1" })));
            let outputs = json!({ "description": "2", "__pending": { "sent": { "description": false } } });
            let stored = checkpoint::inputs(&properties).cloned();
            assert_eq!(
                (stored, without_forms(properties)),
                (Some(inputs), state(outputs, json!({ "description": "1" })))
            );
        }
        other => panic!("{other:?}"),
    }
}

#[tokio::test]
async fn failed_update_records_the_keys_of_a_map_but_none_inside_its_entries() {
    let documents = resource(|model| model.properties = vec![prop("documents", map(Any))]);
    let cloud = FakeCloud::holding(json!({}));
    cloud.with(|script| script.update_error = Some((service_error("NotStabilized", "slow"), true)));

    let result = run(documents, &cloud, json!({}), json!({ "documents": { "a": { "inner": 1 } } })).await;
    let Err(Failure::InitFailed { properties, .. }) = result else { panic!("{result:?}") };
    assert_eq!(properties["__pending"], val(json!({ "sent": { "documents": { "a": false } } })));
}

/// Drops the tentative record of what the failed update read back.
fn without_forms(mut state: Map) -> Map {
    state.remove("__lastWrite");
    state
}

/// A type with readable and write-only properties to add, change and remove.
fn mixed_type() -> Resource {
    resource(|model| {
        let inner = object(model, [prop("kept", Text), prop("added", Text)]);
        model.properties = vec![
            prop("name", Text),
            prop("size", Text),
            prop("extra", Text),
            prop("gone", Text),
            prop("labels", map(Text)),
            prop("inner", inner),
            prop("password", Text),
            output("arn", Text),
        ];
        model.read_only = paths(&["arn"]);
        model.create_only = paths(&["name"]);
        model.write_only = paths(&["password"]);
    })
}

/// Runs an update whose outcome the provider never learns. `applied` is whether the service applied it.
async fn run_interrupted(cloud: &FakeCloud, applied: bool, old: Map, new: Json) -> Failure {
    let error = CloudError { accepted: true, ..CloudError::new(CloudErrorKind::Canceled, "canceled") };
    cloud.with(|script| {
        script.update_error = Some((error, applied));
        script.unsettled = true;
    });
    let failed = update(mixed_type(), request(old, new), cloud).await.unwrap_err();
    cloud.with(|script| script.unsettled = false);
    failed
}

#[tokio::test]
async fn interrupted_update_converges_on_retry_or_revert() {
    let old = || {
        json!({
            "name": "n", "size": "1", "gone": "g", "labels": { "a": "1" }, "inner": { "kept": "k" },
            "password": { "$secret": "old" },
        })
    };
    let new = || {
        json!({
            "name": "n", "size": "2", "extra": "e", "labels": { "a": "1", "b": "2" },
            "inner": { "kept": "k", "added": "x" }, "password": { "$secret": "new" },
        })
    };
    let model = json!({
        "Name": "n", "Size": "1", "Gone": "g", "Labels": { "A": "1" }, "Inner": { "Kept": "k" }, "Password": "old", "Arn": "arn",
    });
    let model = || {
        let mut model = model.clone();
        model["Labels"] = json!({ "a": "1" });
        model
    };

    for applied in [true, false] {
        let cloud = FakeCloud::holding(model());
        cloud.with(|script| script.hidden = vec!["/Password"]);
        let mut before = props(old());
        before.remove("password");
        before.insert("arn".to_owned(), "arn".into());
        checkpoint::put(&mut before, props(old()));

        let (properties, inputs) = match run_interrupted(&cloud, applied, before, new()).await {
            Failure::InitFailed { id, properties, inputs, message } => {
                assert_eq!(id, "id-1");
                assert_eq!(
                    message,
                    "updating resource: canceled\n  next step: run `pulumi refresh --stack dev`, then retry; the \
                     provider will wait for the request if it is still running\n  more: run `pulumi-resource-aws-native explain E39` (errors.md)"
                );
                (properties, inputs)
            }
            other => panic!("{other:?}"),
        };
        assert_eq!(inputs["size"], "1".into(), "the engine keeps the old values");

        // The engine reads it first.
        let read = ReadRequest {
            id: "id-1".to_owned(),
            urn: urn("thing"),
            properties: Some(properties),
            inputs: Some(inputs),
            timeout: None,
        };
        let found = calls::read(mixed_type(), read, &cloud).await.unwrap().unwrap();

        let plan = |news: Json| {
            let request = DiffRequest {
                id: "id-1".to_owned(),
                urn: urn("thing"),
                olds: found.properties.clone(),
                news: props(news),
                old_inputs: Some(found.inputs.clone()),
                ignore_changes: Vec::new(),
            };
            let response = calls::diff(mixed_type(), &request);
            assert!(response.replaces.is_empty() && response.record_only, "{response:?}");
            response.detailed.into_keys().collect::<Vec<_>>()
        };
        // The plan contains only real differences. An update follows in any case, to resend write-only values.
        let (same, back) = match applied {
            true => (&["password"][..], &["extra", "gone", "inner.added", "labels.b", "size"][..]),
            false => (&["extra", "gone", "inner.added", "labels.b", "password", "size"][..], &[][..]),
        };
        assert_eq!(plan(new()), same, "the same program, applied: {applied}");
        assert_eq!(plan(old()), back, "reverted, applied: {applied}");

        // The next update converges to the program.
        for (wanted, password) in [(new(), "new"), (old(), "old")] {
            let cloud = FakeCloud::holding(cloud.with(|script| script.model.clone()).unwrap());
            cloud.with(|script| script.hidden = vec!["/Password"]);
            let update = update(mixed_type(), request(found.properties.clone(), wanted.clone()), &cloud).await;
            let outputs = update.unwrap();
            assert_eq!(checkpoint::inputs(&outputs), Some(&props(wanted.clone())));
            let model = cloud.with(|script| script.model.clone()).unwrap();
            assert_eq!(model["Password"], password, "applied: {applied}, wanted: {wanted}");
            for (name, cfn) in [("size", "Size"), ("extra", "Extra"), ("gone", "Gone"), ("labels", "Labels")] {
                assert_eq!(model.get(cfn), wanted.get(name), "applied: {applied}, wanted: {wanted}");
            }
            assert_eq!(model["Inner"].get("Added"), wanted["inner"].get("added"), "applied: {applied}");
        }
    }
}

#[tokio::test]
async fn failed_update_keeps_the_import_marker() {
    let mut imported = state(json!({ "size": "1" }), json!({ "size": "1" }));
    imported.insert("__imported".to_owned(), true.into());
    let cloud = FakeCloud::holding(json!({ "Size": "1" }));
    match run_interrupted(&cloud, false, imported, json!({ "size": "2" })).await {
        Failure::InitFailed { properties, .. } => assert!(properties.contains_key("__imported")),
        other => panic!("{other:?}"),
    }
}

#[tokio::test]
async fn partial_state_preserves_new_secrets() {
    let cloud = FakeCloud::holding(json!({ "Description": "1" }));
    cloud.with(|script| script.update_error = Some((service_error("NotStabilized", "slow"), true)));
    let secret = json!({ "description": { "$secret": "canary" } });
    match run(types::role(), &cloud, json!({ "description": "1" }), secret.clone()).await {
        Err(Failure::InitFailed { properties, inputs, .. }) => {
            assert_eq!(properties["description"], props(secret)["description"]);
            assert!(!format!("{properties:?}").contains("canary"), "{properties:?}");
            assert_eq!(inputs, props(json!({ "description": "1" })));
        }
        other => panic!("{other:?}"),
    }
}
