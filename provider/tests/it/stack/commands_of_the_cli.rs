//! What the command of the plugin's parent adds to the calls.

use provider::process::parent::Command;
use serde_json::json;

use super::driver::{Journal, Stack, database, log_group, role, table};

const LOSES_DATA: &str = "and lose its data";
const CHECK_PLAN: &str = "PULUMI_AWS_NATIVE_CHECK_PLAN";

fn under_up(mut stack: Stack) -> Stack {
    stack.settings.parent.command = || Command::Up;
    stack
}

#[test]
fn removal_of_the_last_store_needs_consent_and_each_kind_of_consent_allows_it() {
    for setting in [None, Some(json!({"allowDataLoss": ["main"]})), Some(json!({"protectData": false}))] {
        let mut stack = under_up(Stack::deployed(&table("orders")));
        let refused = stack.run().finish();
        refused.fails_with(&[LOSES_DATA, "restore its declaration", "check-plan --stack dev`", "' --stack dev\n"]);
        refused.writes(&[]).never_mentions("<STACK>");
        match setting {
            Some(config) => stack.settings.config = config,
            None => stack.consent(&refused),
        }
        stack.run().finish().succeeds().writes(&["delete orders"]);
    }
}

#[test]
fn removal_of_the_last_identity_or_stateless_resource_needs_none() {
    for resource in [log_group("audit"), role("app")] {
        let mut stack = under_up(Stack::deployed(&resource));
        stack.run().finish().succeeds();
        assert!(stack.cloud.resources().is_empty());
    }
}

#[test]
fn command_is_read_only_if_the_calls_leave_the_decision_open() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.settings.parent.command = || unreachable!("the command was read");
    stack.up(&role("app").named("app")).fails_with(&[LOSES_DATA]);
    stack.preview(&table("orders-v2")).fails_with(&[LOSES_DATA]);
    stack.settings.config = json!({"protectData": false});
    stack.assert_destroys();
}

#[test]
fn other_command_or_parent_leaves_the_decision_to_the_calls() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.up(&role("app").named("app")).fails_with(&[LOSES_DATA]);
    stack.assert_destroys();
}

#[test]
fn up_is_recognized_if_its_processes_share_no_folder() {
    let mut stack = under_up(Stack::deployed(&table("orders")));
    (stack.settings.journal, stack.settings.is_temporary_folder_writable) = (Journal::Unwritable, false);
    stack.upgrade_sdk();
    let refused = stack.up(&role("app").named("app"));
    refused.fails_with(&[LOSES_DATA]).writes(&["create app"]);
    stack.consent(&refused);
    stack.up(&role("app").named("app")).succeeds().writes(&["delete orders"]);

    stack.up(&table("other")).succeeds();
    stack.settings.parent.command = || Command::Other;
    stack.assert_destroys();
}

#[test]
fn variable_of_check_plan_turns_refusals_into_verdicts_only_in_a_preview() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.settings.parent.command = || Command::Preview;
    stack.preview(&table("orders-v2")).fails_with(&[LOSES_DATA]);

    stack.settings.environment.insert(CHECK_PLAN, "true".to_owned());
    stack.preview(&table("orders-v2")).succeeds().warns(&[r#"for check-plan: {"Refused":"#]);
    stack.preview(&table("orders").triggered()).succeeds().warns(&[r#"{"Refused":"i"#]);
    let others: [fn() -> Command; 2] = [|| Command::Up, || Command::Other];
    for command in others {
        stack.settings.parent.command = command;
        for resource in [table("orders-v2"), table("orders").triggered()] {
            stack.up(&resource).fails_with(&[LOSES_DATA]).writes(&[]).never_mentions("for check-plan");
        }
    }
}

#[test]
fn replacement_that_is_uncertain_or_loses_nothing_is_no_refusal_for_check_plan() {
    let keyed = |key: &str| database("main").with("kmsKeyId", json!(key));
    let mut stack = Stack::deployed(&keyed("key-1"));
    stack.settings.parent.command = || Command::Preview;
    stack.settings.environment.insert(CHECK_PLAN, "true".to_owned());
    stack.preview(&keyed("$unknown")).succeeds().warns(&[r#"{"Uncertain":"#]).never_mentions("Refused");
    stack.cloud.delete("main");
    stack.preview(&keyed("key-2")).succeeds().warns(&[r#"{"Gone":"#]).never_mentions("Refused");
}
