//! The free functions of the first release still work. Every other test goes through `Lifecycle`.
#![allow(clippy::disallowed_methods, reason = "these tests cover the wrappers")]

use provider::change::patch::{Update, patch};
use provider::inputs::validate::Schema;
use provider::lifecycle::{
    self, CheckRequest, CreateRequest, DeleteRequest, DiffRequest, Facts, ReadRequest, Settings, UpdateRequest,
};
use serde_json::json;
use value::Map;

use crate::support::fake_cloud::FakeCloud;
use crate::support::lifecycle::embedded_schema;
use crate::support::values::{props, urn};

fn log_group() -> metadata::view::Resource {
    generated::resource("aws-native:logs:LogGroup").unwrap()
}

#[test]
fn only_check_with_validates_against_a_schema() {
    let news = props(json!({ "logGroupName": "no spaces" }));
    let request = CheckRequest { urn: urn("logs"), olds: Map::new(), news, random_seed: vec![1; 32], naming: None };
    let plain = lifecycle::check(log_group(), request.clone(), &Settings::default()).unwrap();
    assert_eq!((plain.inputs, plain.warnings.len()), (request.news.clone(), 0));

    let schema = Schema::parse(&embedded_schema("AWS::Logs::LogGroup").unwrap()).unwrap();
    let facts = Facts { schema: Some(&schema), absent: None };
    let warnings = lifecycle::check_with(log_group(), request, &Settings::default(), facts).unwrap().warnings;
    assert!(matches!(&warnings[..], [warning] if warning.contains("logGroupName")), "{warnings:?}");
}

#[tokio::test]
async fn free_functions_run_a_whole_lifecycle() {
    let (cloud, urn) = (FakeCloud::default(), urn("logs"));
    let [old, news] = [7, 14].map(|days| props(json!({ "logGroupName": "app", "retentionInDays": days })));
    let create =
        CreateRequest { urn: urn.clone(), properties: old.clone(), timeout: None, reads_first: false, preview: false };
    let created = lifecycle::create(log_group(), create, &cloud).await.unwrap();
    let id = created.id;

    let read = ReadRequest {
        id: id.clone(),
        urn: urn.clone(),
        properties: Some(created.properties),
        inputs: None,
        timeout: None,
    };
    let found = lifecycle::read(log_group(), read, &cloud).await.unwrap().unwrap();
    assert_eq!(found.inputs, old);

    let diff = DiffRequest { id, urn, olds: found.properties, news, old_inputs: None, ignore_changes: Vec::new() };
    assert_eq!(lifecycle::diff(log_group(), &diff).detailed.keys().collect::<Vec<_>>(), ["retentionInDays"]);

    let model = json!({ "LogGroupName": "app", "RetentionInDays": 7 });
    let operations = json!([{ "op": "replace", "path": "/RetentionInDays", "value": 14 }]);
    let built = patch(log_group(), Update { old: Some(&old), new: &diff.news, model: &model }).unwrap();
    assert_eq!(json!(built.operations()), operations);

    let DiffRequest { id, urn, olds, news, old_inputs, ignore_changes } = diff;
    let delete = DeleteRequest { id: id.clone(), urn: urn.clone(), timeout: None, secrets: None };
    let update = UpdateRequest {
        id,
        urn,
        olds,
        news,
        old_inputs,
        ignore_changes,
        timeout: None,
        reads_first: false,
        preview: false,
    };
    lifecycle::update(log_group(), update, &cloud).await.unwrap();
    lifecycle::delete(log_group(), delete, &cloud).await.unwrap();
    assert_eq!(cloud.requests(), [("create", model), ("update", operations), ("delete", json!(null))]);
}
