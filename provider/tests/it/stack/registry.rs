//! Types and inputs that are newer than the provider. They are made up, so that no refresh of the schemas supplies them.

use serde_json::{Value as Json, json};
use value::Value;

use super::driver::{Fault, Resource, Stack, resource};
use crate::support::calls::embedded_schema;

const KEY: &str = "__schema";
const ACTION: &str = "cloudformation:DescribeType";

fn vault_schema(type_name: &str) -> Json {
    let text = json!({"type": "string"});
    let tag = json!({"type": "object", "properties": {"Key": text, "Value": text}, "required": ["Key", "Value"]});
    json!({
        "typeName": type_name,
        "description": "Stores lanterns.",
        "definitions": {"Tag": tag},
        "properties": {
            "VaultName": {"type": "string", "maxLength": 30},
            "RetentionDays": {"type": "integer", "maximum": 90},
            "KMSKeyId": text,
            "ClientSecret": text,
            "Tags": {"type": "array", "items": {"$ref": "#/definitions/Tag"}},
        },
        "additionalProperties": false,
        "primaryIdentifier": ["/properties/VaultName"],
        "createOnlyProperties": ["/properties/VaultName", "/properties/KMSKeyId"],
        "readOnlyProperties": ["/properties/ClientSecret"],
        "tagging": {"taggable": true, "tagProperty": "/properties/Tags"},
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    })
}

fn vault() -> Resource {
    resource("lantern:Vault", json!({"vaultName": "wicks", "retentionDays": 7}))
}

/// A later schema of a built-in type, with new inputs at the top and inside a known object.
fn repository_schema() -> Json {
    let mut schema: Json = serde_json::from_str(&embedded_schema("AWS::ECR::Repository").unwrap()).unwrap();
    let text = json!({"type": "string"});
    let filters = json!({"type": "array", "insertionOrder": false, "items": text});
    let added = json!({
        "properties": {"GlowARNs": filters, "GlowZone": text, "GlowPassword": text},
        "definitions": {"ImageScanningConfiguration": {"properties": {"GlowDepth": {"type": "integer"}}}},
    });
    json_patch::merge(&mut schema, &added);
    schema["createOnlyProperties"].as_array_mut().unwrap().push(json!("/properties/GlowZone"));
    schema
}

fn repository() -> Resource {
    resource("ecr:Repository", json!({"repositoryName": "images"}))
}

fn glowing() -> Resource {
    repository().with("glowArns", json!(["a", "b"]))
}

fn stack() -> Stack {
    let stack = Stack::unguarded();
    stack.cloud.publish(vault_schema("AWS::Lantern::Vault"));
    stack.cloud.publish(repository_schema());
    stack
}

/// Deploys `resource`, and then denies the registry.
fn deployed(resource: &Resource) -> Stack {
    let mut stack = stack();
    stack.up(resource).succeeds();
    stack.cloud.deny("describetype");
    stack
}

/// The same, in the state that a newer Go provider leaves.
fn deployed_by_go(resource: &Resource) -> Stack {
    let mut stack = deployed(resource);
    stack.current().inputs.remove(KEY).unwrap();
    stack.current().outputs.retain(|key, _| key == "__inputs" || !key.starts_with("__"));
    stack
}

fn calls(stack: &Stack) -> [usize; 2] {
    ["describetype", "listtypes"].map(|operation| stack.cloud.count(operation))
}

#[test]
fn new_type_needs_the_registry_only_for_its_first_deployment() {
    let mut stack = deployed(&vault());
    assert!(!stack.current().outputs.contains_key(KEY));
    stack.preview(&vault()).changes_nothing();
    stack.up(&vault().with("retentionDays", json!(8))).succeeds().writes(&["update wicks"]);
    stack.drift_job().succeeds().reports_drift(&[]);
    stack.cloud.change("wicks", json!({"RetentionDays": 9}));
    stack.refresh().succeeds().reports_drift(&["wicks"]);

    let encrypted = vault().with("kmsKeyId", json!("key"));
    stack.up(&encrypted).succeeds().writes(&["delete wicks", "create wicks"]);
    assert_eq!(stack.cloud.model("wicks"), json!({"VaultName": "wicks", "RetentionDays": 7, "KMSKeyId": "key"}));
    stack.up(&encrypted.with("vaultName", json!("oil"))).succeeds().writes(&["create oil", "delete wicks"]);
    stack.assert_destroys();
    assert_eq!(calls(&stack), [1, 0]);
}

#[test]
fn new_type_is_validated_named_tagged_and_guarded() {
    let mut stack = stack();
    stack.settings.config = json!({"defaultTags": {"tags": {"team": "light"}}});
    let misspelled = vault().with("retentionDay", json!(1));
    stack.preview(&misspelled).fails_with(&["unknown property retentionDay", "retentionDays"]).never_mentions(ACTION);
    stack.preview(&vault().with("retentionDays", json!(91))).succeeds().warns(&["retentionDays", "90"]);

    let unnamed = vault().with("vaultName", Json::Null);
    stack.up(&unnamed).succeeds();
    let id = stack.first_id();
    assert!(id.starts_with("main-"), "{id}");
    assert_eq!(stack.cloud.model(&id)["Tags"], json!([{"Key": "team", "Value": "light"}]));

    stack.cloud.change(&id, json!({"ClientSecret": "0123456789abcdef"}));
    stack.refresh().succeeds();
    assert!(stack.current().outputs["clientSecret"].is_secret());
    stack.up(&unnamed.with("kmsKeyId", json!("key"))).fails_with(&["allowDataLossOnce"]).writes(&[]);
    stack.assert_destroys();
}

#[test]
fn each_type_is_described_once_and_the_list_is_read_only_for_irregular_names() {
    let mut stack = stack();
    stack.cloud.publish(vault_schema("AWS::LanternDB::Vault"));
    stack.cloud.publish(vault_schema("AWS::Lantern::KMSVault"));
    let [first, second] = ["a", "b"].map(|name| vault().named(name).with("vaultName", json!(name)));
    stack.preview_with(|run| run.register(&first).register(&second)).succeeds();
    assert_eq!(calls(&stack), [1, 0]);

    let [service, acronym] = ["lanterndb:Vault", "lantern:KmsVault"].map(|token| resource(token, json!({})));
    stack.preview_with(|run| run.register(&service).register(&acronym).register(&service)).succeeds();
    // One guess has missed.
    assert_eq!(calls(&stack), [4, 1]);
    stack.preview(&resource("lantern:KMSVault", json!({}))).fails_with(&["did you mean aws-native:lantern:KmsVault?"]);

    // A deployed resource knows the name of its type.
    stack.up(&service).succeeds();
    stack.cloud.deny("listtypes");
    stack.run().register(&service).register(&service.clone().named("second")).finish().succeeds();
}

#[test]
fn built_in_types_do_not_call_the_registry() {
    let mut stack = deployed(&repository());
    stack.up(&repository().with("imageTagMutability", json!("IMMUTABLE"))).succeeds();
    stack.refresh().succeeds();
    assert!(!stack.current().inputs.contains_key(KEY));
    stack.assert_destroys();
    assert_eq!(calls(&stack), [0, 0]);
}

#[test]
fn errors_distinguish_a_denied_registry_from_a_wrong_name() {
    let mut stack = stack();
    stack.up(&resource("lantern:Fault", json!({}))).fails_with(&["check the spelling"]).never_mentions(ACTION);
    stack.up(&repository().with("glowArn", json!([]))).fails_with(&["did you mean", "glowArns"]).never_mentions(ACTION);

    stack.cloud.deny("describetype");
    stack.up(&vault()).fails_with(&["AccessDenied", ACTION, "newer release"]).writes(&[]);
    stack.up(&glowing()).fails_with(&["unknown property glowArns", "AccessDenied", ACTION, "generator.md"]).writes(&[]);
}

#[test]
fn new_input_is_deployed_and_removed_and_then_the_schema_goes() {
    let scanned =
        |depth: Json| repository().with("imageScanningConfiguration", json!({"scanOnPush": true, "glowDepth": depth}));
    let mut stack = stack();
    stack.up(&repository()).succeeds();
    stack.up(&glowing()).succeeds().writes(&["update images"]);
    stack.cloud.deny("describetype");
    assert_eq!(stack.cloud.model("images")["GlowARNs"], json!(["a", "b"]));
    stack.up(&repository().with("glowArns", json!(["b", "a"]))).changes_nothing();
    stack.preview(&glowing().with("glowZone", json!("east"))).succeeds().plans(&["replace"]);

    stack.up(&scanned(json!(2))).succeeds();
    let scanning = json!({"ScanOnPush": true, "GlowDepth": 2});
    assert_eq!(
        stack.cloud.model("images"),
        json!({"RepositoryName": "images", "ImageScanningConfiguration": scanning})
    );
    stack.up(&scanned(Json::Null)).succeeds();
    assert_eq!(stack.cloud.model("images")["ImageScanningConfiguration"], json!({"ScanOnPush": true}));

    stack.up(&scanned(Json::Null)).changes_nothing();
    assert!(!stack.current().inputs.contains_key(KEY));
    assert_eq!(calls(&stack), [1, 0]);
}

#[test]
fn credential_in_a_new_input_is_encrypted_and_an_ordinary_value_is_not() {
    let program = repository().with("glowPassword", json!("correct horse")).with("glowZone", json!("east"));
    let mut stack = deployed(&program);
    let entry = stack.current();
    for values in [&entry.inputs, &entry.outputs] {
        assert!(values["glowPassword"].is_secret() && !values["glowZone"].is_secret());
    }
}

#[test]
fn revert_undoes_a_new_input_that_a_failed_update_has_applied() {
    for refreshes in [false, true] {
        let mut stack = stack();
        stack.up(&repository()).succeeds();
        stack.cloud.fail_next("update", Fault::Halfway);
        stack.up(&glowing()).fails_with(&["a later call is denied"]);
        stack.cloud.deny("describetype");
        if refreshes {
            stack.refresh().succeeds();
        }
        stack.up(&repository()).succeeds().writes(&["update images"]);
        assert_eq!(stack.cloud.model("images"), json!({"RepositoryName": "images"}));
        assert!(!stack.current().outputs.contains_key(KEY));
    }
}

#[test]
fn failed_create_stores_the_schema() {
    let mut stack = stack();
    stack.cloud.fail_next("create", Fault::Halfway);
    stack.up(&vault()).fails_with(&["a later call is denied"]);
    stack.cloud.deny("describetype");
    stack.up(&vault()).succeeds();
    stack.assert_destroys();
}

#[test]
fn resources_of_one_type_keep_their_own_schemas() {
    let mut stack = stack();
    stack.up(&vault()).succeeds();
    let mut later = vault_schema("AWS::Lantern::Vault");
    later["properties"]["Hue"] = json!({"type": "string"});
    stack.cloud.publish(later);
    let other = vault().named("other").with("vaultName", json!("oil")).with("hue", json!("red"));
    stack.run().register(&other).register(&vault()).finish().succeeds().writes(&["create oil"]);
    assert_ne!(stack.state[0].inputs[KEY], stack.state[1].inputs[KEY]);

    stack.cloud.deny("describetype");
    let [old, new] = [vault(), other].map(|it| it.with("retentionDays", json!(1)));
    stack.run().refresh().register(&new).register(&old).finish().succeeds().writes(&["update oil", "update wicks"]);
    stack.cloud.allow("describetype");
    stack.run().register(&new).register(&old.with("hue", json!("blue"))).finish().succeeds().writes(&["update wicks"]);
    assert_eq!(stack.state[0].inputs[KEY], stack.state[1].inputs[KEY]);
}

#[test]
fn state_of_a_newer_go_provider_is_taken_over_by_any_command() {
    for program in [vault(), glowing()] {
        let commands: [&dyn Fn(&mut Stack); 2] = [&|stack| _ = stack.up(&program).changes_nothing(), &|stack| {
            _ = stack.refresh().succeeds().reports_drift(&[])
        }];
        for command in commands {
            let mut stack = deployed_by_go(&program);
            stack.cloud.allow("describetype");
            command(&mut stack);
            stack.cloud.deny("describetype");
            stack.up(&program).changes_nothing();
        }
    }

    let mut stack = deployed_by_go(&vault());
    stack.destroy().fails_with(&[ACTION]).writes(&[]);
    stack.cloud.allow("describetype");
    stack.assert_destroys();
    deployed_by_go(&glowing()).assert_destroys();
}

#[test]
fn removal_of_an_input_that_only_a_newer_go_provider_knew_is_never_hidden() {
    let mut stack = deployed_by_go(&glowing());
    // Under an SDK that this provider knows, such an input has an outdated name.
    stack.settings.config["version"] = json!("1.84.0");
    stack.preview(&repository()).changes_nothing();

    stack.settings.config["version"] = json!("1.9999.0");
    stack.up(&repository()).fails_with(&["glowArns", ACTION, "`kept-value:main`"]).writes(&[]);
    stack.settings.config["ignoreRules"] = json!(["kept-value:main"]);
    stack.preview(&repository()).changes_nothing();

    stack.cloud.allow("describetype");
    stack.up(&repository()).succeeds().writes(&["update images"]);
    assert_eq!(stack.cloud.model("images"), json!({"RepositoryName": "images"}));
}

#[test]
fn import_option_adopts_a_new_type_or_input_without_a_write() {
    for (program, id) in [(vault(), "wicks"), (glowing().with("glowZone", json!("east")), "images")] {
        let mut stack = deployed(&program);
        stack.state.clear();
        stack.cloud.allow("describetype");
        stack.up(&program.clone().importing(id)).succeeds().writes(&[]);
        stack.cloud.deny("describetype");
        stack.up(&program).changes_nothing();
    }
}

#[test]
fn damaged_schema_stops_every_command_until_the_registry_replaces_it() {
    for damaged in [Value::from("cfn-schema/1:AAAA"), Value::from("cfn-schema/2:"), Value::from(1.0)] {
        let mut stack = deployed(&vault());
        stack.current().inputs.insert(KEY.to_owned(), damaged.clone());
        for outcome in [stack.up(&vault()), stack.refresh(), stack.destroy()] {
            outcome.fails_with(&["`__schema` in its state is damaged", ACTION]).writes(&[]);
        }
        assert_eq!(stack.current().inputs[KEY], damaged);

        stack.cloud.allow("describetype");
        stack.up(&vault()).changes_nothing();
        stack.cloud.deny("describetype");
        stack.assert_destroys();
    }
}

#[test]
fn schema_in_the_first_format_still_opens() {
    let state: Json =
        serde_json::from_str(include_str!("../../../../tests/states/schema-format-1/state.json")).unwrap();
    let stored = state["deployment"]["resources"].as_array().unwrap().last().unwrap()["inputs"][KEY].as_str().unwrap();
    let mut stack = deployed(&vault());
    stack.current().inputs.insert(KEY.to_owned(), stored.into());

    stack.up(&vault()).changes_nothing();
    assert_eq!(stack.current().inputs[KEY].as_str(), Some(stored));
    stack.up(&vault().with("kmsKeyId", json!("key"))).succeeds().writes(&["delete wicks", "create wicks"]);
    assert_eq!(stack.cloud.model("wicks")["KMSKeyId"], "key");
    stack.assert_destroys();
}

#[test]
fn schema_of_another_type_is_not_used() {
    let schema = deployed(&vault()).current().inputs[KEY].as_str().unwrap().to_owned();
    let mut stack = stack();
    stack.up(&repository().with(KEY, json!(schema))).succeeds().writes(&["create images"]);
    assert!(!stack.current().inputs.contains_key(KEY));
}
