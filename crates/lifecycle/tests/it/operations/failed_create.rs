//! The next run completes a partially failed create.

use lifecycle::CreateRequest;
use lifecycle::cloud::CreateFailure;
use metadata::model::Type::{Boolean, String as Text};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use crate::operations::fake_cloud::{FakeCloud, service_error};
use crate::operations::models::*;
use crate::operations::values::{props, urn};
use crate::support::calls::{self, create};
use crate::support::stored::{DiffRequest, Failure, ReadRequest, UpdateRequest};

fn creation(inputs: Json) -> CreateRequest {
    CreateRequest { urn: urn("thing"), properties: props(inputs), timeout: None, preview: false }
}

/// A bucket whose create may fail after setting only the name.
fn bucket() -> Resource {
    resource(|model| {
        let versioning = object(model, [prop("status", Text), prop("mfa", Text)]);
        model.properties = vec![
            prop("name", Text),
            prop("class", Text),
            prop("versioning", versioning),
            prop("labels", map(Text)),
            prop("rules", list(Text)),
            prop("password", Text),
            with_default("logged", Boolean, "false"),
        ];
        model.create_only = paths(&["name", "class"]);
        model.write_only = paths(&["password"]);
    })
}

#[tokio::test]
async fn unapplied_inputs_of_failed_create_are_planned() {
    let wanted = || {
        json!({
            "name": "n", "class": "c", "versioning": { "status": "on", "mfa": "off" }, "labels": { "a": { "$secret": "1" } },
            "rules": ["r"], "password": { "$secret": "p" }, "logged": false,
        })
    };
    let full = json!({
        "Name": "n", "Versioning": { "Status": "on", "Mfa": "off" }, "Labels": { "a": "1" }, "Rules": ["r"], "Password": "p",
        "Logged": false,
    });

    // The live model, and the paths that remain to be applied.
    for (model, changes) in [
        (json!({ "Name": "n" }), &["labels", "rules", "versioning"][..]),
        (
            json!({ "Name": "n", "Versioning": { "Status": "off" }, "Labels": {}, "Rules": ["r"] }),
            &["labels.a", "versioning.mfa", "versioning.status"],
        ),
        (full.clone(), &[]),
    ] {
        for reads_first in [true, false] {
            let cloud = FakeCloud::holding(model.clone());
            cloud.with(|script| {
                script.hidden = vec!["/Password"];
                let error = service_error("NotStabilized", "did not stabilize");
                let failure = CreateFailure::Partial { identifier: "n".to_owned(), model: Some(model.clone()), error };
                script.create_failure = Some(failure);
            });

            let failed = create(bucket(), creation(wanted()), &cloud).await;
            let (mut olds, mut old_inputs) = match failed {
                Err(Failure::InitFailed { properties, inputs, message, .. }) => {
                    assert!(message.contains("AWS does not return class, which an update cannot set"), "{message}");
                    (properties, inputs)
                }
                other => panic!("{other:?}"),
            };
            assert_eq!(old_inputs, props(wanted()));
            assert!(!format!("{olds:?}").contains("\"1\""), "a secret in plaintext: {olds:?}");

            if reads_first {
                let (id, properties) = ("n".to_owned(), Some(olds));
                let inputs = Some(old_inputs);
                let read = ReadRequest { id, urn: urn("thing"), properties, inputs, timeout: None };
                // The refresh keeps the failure on record.
                (olds, old_inputs) = match calls::read(bucket(), read, &cloud).await {
                    Err(Failure::InitFailed { properties, inputs, .. }) => (properties, inputs),
                    other => panic!("{other:?}"),
                };
            }

            let diff = DiffRequest {
                id: "n".to_owned(),
                urn: urn("thing"),
                olds: olds.clone(),
                news: props(wanted()),
                old_inputs: Some(old_inputs.clone()),
                ignore_changes: Vec::new(),
            };
            let response = calls::diff(bucket(), &diff);
            assert_eq!(response.detailed.keys().collect::<Vec<_>>(), changes, "{model} {reads_first}");
            assert!(response.replaces.is_empty(), "{response:?}");

            let update = UpdateRequest {
                id: "n".to_owned(),
                urn: urn("thing"),
                olds,
                news: props(wanted()),
                old_inputs: Some(old_inputs),
                ignore_changes: Vec::new(),
                timeout: None,
                preview: false,
            };
            calls::update(bucket(), update, &cloud).await.unwrap();
            assert_eq!(cloud.with(|script| script.model.clone()), Some(full.clone()), "{model} {reads_first}");
            let updates = cloud.requests().into_iter().filter(|(name, _)| *name == "update").count();
            // No read shows whether the password was set, so it is sent in every case.
            assert_eq!(updates, 1, "{model} {reads_first}");
        }
    }
}
