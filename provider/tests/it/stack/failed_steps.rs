//! Under `--continue-on-error`, the engine deletes the entries of a URN whose step has failed or was skipped.

use serde_json::json;

use super::FAILED_OR_SKIPPED;
use super::driver::{Fault, Resource, Stack, function, log_group, resource, role, table, vpc};

/// One type that holds data, and one that does not.
const TYPES: [fn(&str) -> Resource; 2] = [table, function];

fn extension(name: &str) -> Resource {
    resource("index:ExtensionResource", json!({"type": "AWS::Logs::LogGroup", "properties": {"LogGroupName": name}}))
}

fn tagged(resource: Resource) -> Resource {
    resource.with("tags", json!([{"key": "team", "value": "shop"}]))
}

#[test]
fn denied_import_of_an_original_deletes_neither_resource() {
    for named in TYPES {
        let mut stack = Stack::after_failed_replacement(&named("first"), &named("second"));
        let reverted = named("first").importing("first");
        stack.cloud.deny("first");
        let outcome = stack.run().continue_on_error().register(&reverted).finish();
        outcome.fails_with(&["first", FAILED_OR_SKIPPED]).fails_with(&["second", FAILED_OR_SKIPPED]).writes(&[]);

        stack.cloud.allow("first");
        stack.run().continue_on_error().register(&reverted).finish().succeeds();
        assert_eq!(stack.cloud.resources(), ["first"]);
    }
}

#[test]
fn import_that_finds_nothing_keeps_the_current_resource() {
    for (deployed, id) in [(table("orders"), "typo"), (extension("app"), "AWS::Logs::LogGroup#typo")] {
        let mut stack = Stack::deployed(&deployed);
        let outcome = stack.run().continue_on_error().register(&deployed.importing(id)).finish();
        outcome.fails_with(&[FAILED_OR_SKIPPED]).writes(&[]);
        stack.assert_destroys();
    }
}

#[test]
fn skipped_revert_keeps_the_original_for_the_next_run() {
    for named in TYPES {
        let mut stack = Stack::after_failed_replacement(&named("first"), &named("second"));
        stack.run().continue_on_error().skip(&named("first")).finish().fails_with(&[FAILED_OR_SKIPPED]).writes(&[]);

        stack.up(&named("first")).succeeds().warns(&["first is taken back"]).writes(&["delete second"]);
    }
}

#[test]
fn skipped_create_keeps_an_original_whose_replacement_is_gone() {
    let mut stack = Stack::after_failed_replacement(&table("first"), &table("second"));
    stack.cloud.delete("second");
    stack.refresh().succeeds();
    stack.run().continue_on_error().skip(&table("first")).finish().fails_with(&[FAILED_OR_SKIPPED]).writes(&[]);
}

#[test]
fn original_stays_until_the_repair_of_its_replacement_succeeds() {
    for (named, fault) in TYPES.into_iter().zip([Fault::Denied, Fault::Halfway]) {
        let mut stack = Stack::disposable(&named("first"));
        let second = tagged(named("second"));
        stack.cloud.fail_next("create", Fault::Halfway);
        stack.up(&second).fails_with(&["a later call is denied"]);
        stack.cloud.change("second", json!({"Tags": null}));

        stack.cloud.fail_next("update", fault);
        let outcome = stack.run().continue_on_error().register(&second).finish();
        outcome.fails_with(&["first", FAILED_OR_SKIPPED]).writes(&["update second"]);

        stack.run().continue_on_error().register(&second).finish().succeeds();
        assert_eq!(stack.cloud.resources(), ["second"]);
    }
}

#[test]
fn failure_blocks_no_delete_of_another_urn() {
    let mut stack = Stack::new();
    let moved = role("moved").named("moved");
    stack.run().register(&role("removed").named("removed")).register(&moved).finish().succeeds();

    stack.cloud.fail_next("create", Fault::Denied);
    let run = stack.run().continue_on_error().register(&role("failing")).skip(&vpc());
    let outcome = run.register(&moved.with("path", json!("/team/"))).finish();
    outcome.writes(&["create failing", "delete moved", "create moved", "delete removed"]);
}

#[test]
fn probe_lets_a_replacement_delete_first_after_a_failed_import() {
    let mut stack = Stack::deployed(&role("deploy"));
    let run = stack.run().continue_on_error().register(&role("deploy").importing("typo"));
    run.probe(&role("deploy"), "path").stop().never_mentions(FAILED_OR_SKIPPED).writes(&["delete deploy"]);
}

#[test]
fn refresh_that_finds_nothing_blocks_no_delete() {
    let mut stack = Stack::after_failed_replacement(&log_group("first"), &log_group("second"));
    stack.cloud.delete("first");
    stack.run().refresh().finish().succeeds().writes(&["delete second"]);
}
