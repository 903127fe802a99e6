//! The runs that remove an input whose value AWS keeps.

use serde_json::json;

use super::driver::{Resource, Stack, resource};

const KEY: &str = "arn:aws:kms:us-east-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab";
const STOP: [&str; 3] = ["the value of kmsKeyId", "restore the input", "`kept-value:main` to `ignoreRules`"];

fn detector() -> Resource {
    resource("logs:LogAnomalyDetector", json!({"detectorName": "errors"}))
}

fn encrypted() -> Resource {
    detector().with("kmsKeyId", json!(KEY))
}

#[test]
fn preview_and_deployment_stop_before_any_write() {
    let extension = |properties| {
        resource("index:ExtensionResource", json!({"type": "AWS::Logs::LogAnomalyDetector", "properties": properties}))
    };
    let untyped = [json!({"DetectorName": "errors", "KmsKeyId": KEY}), json!({"DetectorName": "errors"})];
    for [old, new] in [[encrypted(), detector()], untyped.map(extension)] {
        let mut stack = Stack::deployed(&old);
        stack.preview(&new).fails_with(&STOP[1..]).never_mentions("ignoreChanges");
        stack.up(&new).fails_with(&STOP[1..]).writes(&[]);
        stack.up(&old).succeeds().changes_nothing();
        stack.assert_destroys();
    }
}

#[test]
fn unknown_properties_of_an_extension_remove_nothing() {
    let extension = |properties| {
        resource("index:ExtensionResource", json!({"type": "AWS::Logs::LogAnomalyDetector", "properties": properties}))
    };
    let mut stack = Stack::deployed(&extension(json!({"KmsKeyId": KEY})));
    stack.preview(&extension(json!("04da6b54-80e4-46f7-96ec-b56ff0331ba9"))).succeeds();
}

#[test]
fn replacement_is_neither_stopped_nor_warned_of() {
    for replaced in [detector().forced(), detector().replaced_on_changes()] {
        let mut stack = Stack::deployed(&encrypted());
        stack.preview(&replaced).succeeds().never_mentions("kmsKeyId");
        stack.up(&replaced).succeeds().never_mentions("kmsKeyId");
    }
}

#[test]
fn ignored_rule_lifts_the_stop_for_its_resource() {
    let mut stack = Stack::deployed(&encrypted());
    stack.settings.config = json!({"ignoreRules": ["kept-value:other"]});
    stack.up(&detector()).fails_with(&STOP);
    stack.settings.config = json!({"ignoreRules": ["kept-value:main"]});
    stack.up(&detector()).succeeds().never_mentions("kmsKeyId").never_mentions("has no effect");
}

#[test]
fn share_fails_once_and_the_next_run_leaves_other_changes_alone() {
    let share = |principals| {
        resource(
            "ram:ResourceShare",
            json!({"name": "network", "allowExternalPrincipals": true, "principals": principals}),
        )
    };
    let (both, one) = (share(json!(["444455556666", "777788889999"])), share(json!(["444455556666"])));
    let mut stack = Stack::deployed(&both);
    stack.preview(&one).succeeds().warns(&["items of principals", "will fail once"]);
    stack.up(&one).fails_with(&["aws ram disassociate-resource-share --resource-share-arn ID --principals"]);

    let id = stack.first_id();
    stack.cloud.change(&id, json!({"AllowExternalPrincipals": false}));
    stack.up(&one).succeeds().writes(&[]).never_mentions("principals");
    stack.up(&one).succeeds().changes_nothing();
    stack.assert_destroys();
}

#[test]
fn ignored_rule_makes_a_lasting_value_a_warning() {
    let share = |principals| resource("ram:ResourceShare", json!({"name": "network", "principals": principals}));
    let mut stack = Stack::deployed(&share(json!(["444455556666", "777788889999"])));
    stack.settings.config = json!({"ignoreRules": ["kept-value"]});
    stack.up(&share(json!(["444455556666"]))).succeeds().warns(&["aws ram disassociate-resource-share"]);
}
