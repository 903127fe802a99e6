//! What the engine's inputs and the state still show after a failed update.

use serde_json::{Value as Json, json};

use super::driver::{Fault, Resource, Stack, log_group, resource};

fn standard(description: Json) -> Resource {
    resource("bedrockagentcore:PolicyEngine", json!({"name": "rules"})).with("description", description)
}

fn extension(description: Json) -> Resource {
    let inputs = json!({"type": "AWS::BedrockAgentCore::PolicyEngine", "properties": {"Name": "rules"}});
    resource("index:ExtensionResource", inputs).with("properties", json!({"Description": description}))
}

#[test]
fn added_input_is_sent_again_but_its_failed_revert_is_not() {
    for version in [standard, extension] {
        for reverts in [false, true] {
            let (old, new) = (version(Json::Null), version("breaks it".into()));
            let mut stack = Stack::deployed(&old);
            let id = stack.first_id();
            stack.cloud.fail_next("update", Fault::Halfway);
            stack.up(&new).fails_with(&["a later call is denied"]);
            stack.cloud.change(&id, json!({"Status": "UPDATE_FAILED"}));

            let last = if reverts { &old } else { &new };
            stack.cloud.fail_next("update", Fault::Halfway);
            stack.up(last).fails_with(&["a later call is denied"]);
            stack.refresh().succeeds();

            let outcome = stack.up(last);
            outcome.succeeds().warns(&["AWS still reports a failed status", "UPDATE_FAILED"]);
            outcome.writes(&[format!("update {id}").as_str()][..usize::from(!reverts)]);
            assert_eq!(stack.cloud.model(&id).get("Description").is_none(), reverts);
            stack.up(last).changes_nothing();
        }
    }
}

#[test]
fn added_input_that_no_read_has_shown_yet_is_removed_by_a_revert() {
    let mut stack = Stack::deployed(&log_group("app"));
    stack.cloud.fail_next("update", Fault::Denied);
    stack.up(&log_group("app").with("retentionInDays", json!(7))).fails_with(&["denied"]);
    stack.cloud.change("app", json!({"RetentionInDays": 7}));

    stack.up(&log_group("app")).succeeds().writes(&["update app"]);
    assert_eq!(stack.cloud.model("app").get("RetentionInDays"), None);
}

#[test]
fn retry_of_an_error_hook_sends_the_edit_again() {
    let (old, new) = (standard("a".into()), standard("breaks it".into()));
    let mut stack = Stack::deployed(&old);
    let (id, before) = (stack.first_id(), stack.current().clone());
    stack.cloud.fail_next("update", Fault::Halfway);
    let run = stack.run().register(&new).meanwhile(|stack| stack.cloud.change(&id, json!({"Status": "UPDATE_FAILED"})));
    let update = format!("update {id}");
    run.retry_update(&new, before).finish().warns(&["AWS still reports a failed status"]).writes(&[&update, &update]);
}

#[test]
fn run_after_the_failed_update_of_an_import_keeps_what_the_program_omits() {
    let tag = |key: &str| json!({"key": key, "value": "a"});
    let mut stack = Stack::deployed(&log_group("app").with("tags", json!([tag("own"), tag("other")])));
    stack.cloud.change("app", json!({"LogGroupClass": "STANDARD"}));
    stack.state.clear();
    let program = log_group("app").with("tags", json!([tag("own")])).with("retentionInDays", json!(7)).importing("app");
    stack.cloud.fail_next("update", Fault::Denied);
    stack.up(&program).fails_with(&["denied"]);
    // The engine has stored the program's inputs with the import.
    stack.current().inputs =
        crate::support::values::props(json!({"logGroupName": "app", "retentionInDays": 7, "tags": [tag("own")]}));

    stack.up(&program).succeeds().writes(&["update app"]);
    assert_eq!(stack.cloud.model("app")["Tags"].as_array().unwrap().len(), 2);
}

#[test]
fn create_that_would_overwrite_stops_if_its_read_is_denied() {
    let dashboard = resource("cloudwatch:Dashboard", json!({"dashboardName": "ops", "dashboardBody": "{}"}));
    let mut stack = Stack::new();
    stack.cloud.deny("ops");
    stack
        .up(&dashboard)
        .fails_with(&["would overwrite an existing ops", "denied", "explain aws-native:cloudwatch"])
        .writes(&[]);
    stack.cloud.allow("ops");
    stack.up(&dashboard).succeeds().writes(&["create ops"]);
}
