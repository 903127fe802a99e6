//! An `ExtensionResource` is validated and watched with its type's schema: the embedded one, or else the registry's.

use serde_json::{Value as Json, json};

use super::driver::{Resource, Stack, resource};
use crate::support::calls::embedded_schema;

const REFUSED: &str = "by deleting it first, but AWS is likely to reject the new resource";
const REPOSITORY: &str = "AWS::ECR::Repository";
const LAMP: &str = "Acme::Lantern::Lamp";

fn extension(type_name: &str, properties: Json) -> Resource {
    resource("index:ExtensionResource", json!({"type": type_name, "properties": properties}))
}

fn repository(name: &str, properties: Json) -> Resource {
    extension(REPOSITORY, json!({"RepositoryName": name})).with("properties", properties)
}

fn lamp(name: &str, properties: Json) -> Resource {
    extension(LAMP, json!({"Name": name})).with("properties", properties).with("createOnly", json!(["Name"]))
}

/// The registry has a third-party type, and a repository with a further property and a further value of an enum.
fn deployed(resource: &Resource, has_access: bool) -> Stack {
    let mut stack = Stack::unguarded();
    let mut schema: Json = serde_json::from_str(&embedded_schema(REPOSITORY).unwrap()).unwrap();
    let switches = json!({"Lit": {"type": "boolean"}, "Warm": {"type": "boolean"}});
    schema["properties"]["Glow"] = json!({"type": "object", "properties": switches, "additionalProperties": false});
    schema["properties"]["ImageTagMutability"] = json!({"type": "string", "enum": ["MUTABLE", "IMMUTABLE", "GLOWING"]});
    stack.cloud.publish(schema);
    stack.cloud.publish(json!({
        "typeName": LAMP,
        "properties": {"Name": {"type": "string"}, "Lit": {"type": "boolean"}, "Wicks": {"type": "integer"}},
        "additionalProperties": false,
        "primaryIdentifier": ["/properties/Name"],
        "createOnlyProperties": ["/properties/Name"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    }));
    if !has_access {
        stack.cloud.deny("describetype");
    }
    stack.up(resource).succeeds();
    stack
}

#[test]
fn misspelled_property_never_costs_the_old_resource() {
    let misspelled = json!({"ImageTagMutabilty": "MUTABLE"});
    let reason = r#"unknown property properties.ImageTagMutabilty; did you mean "#;
    let mut stack = deployed(&repository("images", json!({})), true);
    for name in ["images", "pictures"] {
        stack.up(&repository(name, misspelled.clone())).fails_with(&[reason]).never_mentions(REFUSED).writes(&[]);
    }

    stack.cloud.deny("describetype");
    stack.preview(&repository("pictures", misspelled.clone())).fails_with(&[REFUSED, reason]);
    stack.up(&repository("pictures", misspelled)).fails_with(&[REFUSED, "cloudformation:DescribeType"]).writes(&[]);
}

#[test]
fn invalid_value_or_type_stops_only_a_replacement() {
    let invalid = json!({"ImageTagMutability": "MUTEABLE"});
    for has_access in [true, false] {
        let mut stack = deployed(&repository("images", json!({})), has_access);
        stack.up(&repository("pictures", invalid.clone())).fails_with(&[REFUSED, "MUTEABLE"]).writes(&[]);
        stack.up(&repository("images", invalid.clone())).succeeds().warns(&["MUTEABLE"]).writes(&["update images"]);
    }
    let mut stack = deployed(&repository("images", json!({})), true);
    stack.up(&extension("AWS::ECR::Repositry", json!({}))).fails_with(&[REFUSED, "no such type"]).writes(&[]);
}

#[test]
fn what_only_aws_knows_is_sent() {
    let glowing = json!({"Glow": {"Lit": true}});
    let mut stack = deployed(&repository("images", json!({})), true);
    let newer_value = json!({"ImageTagMutability": "GLOWING"});
    stack.up(&repository("photos", newer_value)).succeeds().never_mentions("GLOWING");
    stack.up(&repository("pictures", glowing.clone())).succeeds().never_mentions("Glow");
    assert_eq!(stack.cloud.model("pictures")["Glow"], glowing["Glow"]);
    assert!(!stack.current().inputs.contains_key("__schema") && !stack.current().outputs.contains_key("__schema"));
    let misspelled = repository("images", json!({"Glow": {"Lid": true}}));
    stack.up(&misspelled).fails_with(&["unknown property properties.Glow.Lid"]).writes(&[]);

    let mut stack = deployed(&repository("images", json!({})), false);
    stack.settings.config["strictValidation"] = json!(true);
    stack.up(&repository("images", glowing.clone())).succeeds().warns(&["properties.Glow"]).writes(&["update images"]);
    // AWS has accepted it, so it is no finding.
    stack.up(&repository("pictures", glowing)).succeeds().writes(&["delete images", "create pictures"]);
}

#[test]
fn healthy_resource_of_a_known_type_needs_no_registry() {
    let converted = json!({"EmptyOnDelete": "false", "Tags": [{"Key": "size", "Value": 7}]});
    let mut stack = deployed(&repository("images", json!({})), true);
    stack.up(&repository("pictures", converted)).succeeds().never_mentions("properties.");
    stack.drift_job().succeeds().reports_drift(&[]);
    stack.assert_destroys();
    assert_eq!(stack.cloud.count("describetype"), 0);
}

#[test]
fn type_that_the_provider_lacks_is_validated_only_with_access() {
    let mut stack = deployed(&lamp("hall", json!({"Wicks": "2"})), true);
    stack.up(&lamp("porch", json!({"Wiks": 2}))).fails_with(&["properties.Wiks", "Wicks"]).writes(&[]);
    stack.up(&lamp("porch", json!({"Wicks": "two"}))).fails_with(&[REFUSED, "properties.Wicks"]).writes(&[]);

    stack.cloud.deny("describetype");
    stack.up(&lamp("porch", json!({"Wicks": 3}))).succeeds().never_mentions("DescribeType");
    stack.drift_job().succeeds().reports_drift(&[]);
}

#[test]
fn omitted_switch_or_watched_value_fails_the_drift_job_until_a_plain_refresh() {
    let queue = || extension("AWS::SQS::Queue", json!({"QueueName": "orders"}));
    let glowing = repository("images", json!({"Glow": {"Lit": true}}));
    let warm = |is_warm: bool| json!({"Glow": {"Warm": is_warm}});
    let encrypted = |is_on: bool| json!({"SqsManagedSseEnabled": is_on});
    let retention = |seconds: u32| json!({"MessageRetentionPeriod": seconds});
    for (program, default, change, path) in [
        (queue(), encrypted(true), encrypted(false), "SqsManagedSseEnabled"),
        (queue(), retention(345_600), retention(60), "MessageRetentionPeriod"),
        (glowing, warm(true), warm(false), "Glow.Warm"),
        (lamp("hall", json!({})), json!({"Lit": true}), json!({"Lit": false}), "Lit"),
    ] {
        let mut stack = deployed(&program, true);
        let (id, shown) = (stack.first_id(), format!("~outputs.{path}"));
        stack.cloud.change(&id, default);
        stack.refresh().succeeds();
        stack.cloud.change(&id, change);
        stack.drift_job().reports_drift(&[&id]).shows(&[&shown]);
        stack.run().refresh().register(&program).finish().succeeds().writes(&[]).warns(&["neither undoes", path]);
        stack.drift_job().shows(&[&shown]);
        stack.refresh().succeeds();
        stack.drift_job().succeeds().reports_drift(&[]);
        stack.preview(&program).changes_nothing();
    }
}

#[test]
fn other_omitted_values_and_ignored_ones_pass_the_drift_job() {
    let queue = extension("AWS::SQS::Queue", json!({"QueueName": "orders"}));
    let mut stack = deployed(&queue.ignoring("properties.SqsManagedSseEnabled"), true);
    let id = stack.first_id();
    stack.cloud.change(&id, json!({"KmsDataKeyReusePeriodSeconds": 300, "SqsManagedSseEnabled": true}));
    stack.refresh().succeeds();
    stack.cloud.change(&id, json!({"KmsDataKeyReusePeriodSeconds": 600, "SqsManagedSseEnabled": false}));
    stack.drift_job().succeeds().reports_drift(&[]);
}
