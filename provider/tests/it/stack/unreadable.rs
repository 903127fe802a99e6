//! A resource that Cloud Control could never find again is not created.

use serde_json::json;

use super::driver::{Resource, Stack, resource};

const STOP: [&str; 3] = ["with this groupName", "use the default group", "`unreadable-resource` to `ignoreRules`"];
const UNKNOWN: &str = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

pub(super) fn schedule(name: &str) -> Resource {
    let inputs = json!({
        "name": name,
        "scheduleExpression": "rate(1 day)",
        "flexibleTimeWindow": {"mode": "OFF"},
        "target": {"arn": "arn:aws:sqs:us-east-1:123456789012:jobs", "roleArn": "arn:aws:iam::123456789012:role/jobs"},
    });
    resource("scheduler:Schedule", inputs)
}

fn in_group(group: &str) -> Resource {
    schedule("nightly").with("groupName", json!(group))
}

#[test]
fn schedule_outside_the_default_group_is_not_created() {
    let properties = json!({"Name": "nightly", "GroupName": "batch"});
    let extension =
        resource("index:ExtensionResource", json!({"type": "AWS::Scheduler::Schedule", "properties": properties}));
    for program in [in_group("batch"), extension] {
        let mut stack = Stack::new();
        stack.preview(&program).fails_with(&STOP);
        stack.up(&program).fails_with(&STOP).writes(&[]);
    }
}

#[test]
fn schedule_in_the_default_group_is_created() {
    for program in [schedule("nightly"), in_group("default")] {
        Stack::new().up(&program).succeeds().never_mentions("groupName").writes(&["create nightly"]);
    }
}

#[test]
fn unknown_group_only_warns_in_the_preview() {
    Stack::new()
        .preview(&in_group(UNKNOWN))
        .succeeds()
        .warns(&["stops before this create unless groupName is `default`"]);
}

#[test]
fn ignored_rule_lifts_the_stop_for_its_resource() {
    let mut stack = Stack::new();
    stack.settings.config = json!({"ignoreRules": ["unreadable-resource:other"]});
    stack.up(&in_group("batch")).fails_with(&STOP);
    stack.settings.config = json!({"ignoreRules": ["unreadable-resource:main"]});
    stack.up(&in_group("batch")).succeeds().never_mentions("groupName").never_mentions("has no effect");
}

#[test]
fn existing_schedule_is_updated_and_removed() {
    let mut stack = Stack::deployed(&schedule("nightly"));
    stack.up(&in_group("batch")).succeeds().warns(&["with this groupName"]).writes(&["update nightly"]);
    stack.up(&in_group("batch").with("description", json!("edited"))).succeeds().writes(&["update nightly"]);
    stack.assert_destroys();
}

#[test]
fn replacement_stops_before_it_deletes_the_old_schedule() {
    let mut stack = Stack::deployed(&schedule("daily"));
    stack.up(&in_group("batch").deleted_first()).fails_with(&STOP).writes(&[]);
}
