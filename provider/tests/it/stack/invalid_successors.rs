//! A replacement that deletes first stops if its new inputs have a new finding.

use serde_json::json;

use super::driver::{Resource, Stack, resource};

const REFUSED: &str = "by deleting it first, but AWS is likely to reject the new resource";

/// The name of a FIFO queue must end in `.fifo`.
fn queue(name: Option<&str>, is_fifo: bool) -> Resource {
    resource("sqs:Queue", json!({})).with("queueName", json!(name)).with("fifoQueue", json!(is_fifo.then_some(true)))
}

/// Its path is create-only, and the schema wants a slash at both ends.
fn profile(name: &str, path: &str) -> Resource {
    resource("iam:InstanceProfile", json!({"instanceProfileName": name, "path": path, "roles": ["web"]}))
}

#[test]
fn finding_of_a_rule_stops_the_run_before_it_asks_for_a_consent() {
    for setting in [None, Some(false)] {
        let mut stack = Stack::deployed(&queue(Some("orders"), false));
        stack.settings.config = json!({"protectData": setting});
        stack.preview(&queue(Some("orders"), true)).fails_with(&[REFUSED, "E3501"]).never_mentions("allowDataLoss");
        stack.up(&queue(Some("orders"), true)).fails_with(&[REFUSED, "`ignoreRules`"]).writes(&[]);

        stack.settings.config = json!({"protectData": false, "ignoreRules": ["E3501"]});
        stack.up(&queue(Some("orders"), true)).succeeds().plans(&["replace"]);
    }
}

#[test]
fn finding_of_the_schema_stops_the_run_and_the_printed_command_overrides_that() {
    let mut stack = Stack::deployed(&profile("web", "/"));
    let invalid = profile("web", "team");
    stack.up(&invalid).fails_with(&[REFUSED, "path", "`deleteBeforeReplace`", "pulumi up --replace '"]).writes(&[]);
    stack.up(&invalid.forced().deleted_first()).succeeds().writes(&["delete web", "create web"]);
}

#[test]
fn finding_stops_a_replacement_by_an_option_but_not_the_update() {
    let mut stack = Stack::disposable(&queue(Some("orders"), false));
    let invalid = queue(Some("orders"), false).with("contentBasedDeduplication", json!(true));
    stack.up(&invalid.clone().replaced_on_changes()).fails_with(&[REFUSED]).writes(&[]);
    stack.up(&invalid).succeeds().plans(&["update"]);
}

#[test]
fn other_replacements_only_warn() {
    // It creates first.
    Stack::deployed(&profile("web", "/")).up(&profile("web-v2", "team")).succeeds();
    Stack::disposable(&queue(None, false)).up(&queue(None, true)).succeeds();

    // The finding is deployed already.
    let odd_name = |path: &str| profile("web page", path);
    Stack::deployed(&odd_name("/")).up(&odd_name("/team/")).succeeds().plans(&["replace"]);

    // Nothing is left to lose.
    let mut stack = Stack::deployed(&profile("web", "/"));
    stack.cloud.delete("web");
    stack.up(&profile("web", "team")).succeeds();
}
