//! The rows of the Delete table, and their order.
//!
//! `accounts`, `claims`, `failed_steps` and `wanted_again` have the details of four facts.

use serde_json::json;

use super::driver::{Fault, OTHER_ACCOUNT, Stack, database, function, log_group, table};
use super::{FAILED_OR_SKIPPED, after_failed_revert};

const OTHER_ACCOUNT_ERROR: &str = "belongs to account 123456789012, but the credentials are for account 210987654321";
const HALF_REPLACED: &str = "was not deleted: its replacement failed, so other resources may still use it";
const PROTECTED: &str = "`protectData` forbids";

#[test]
fn entry_of_another_account_fails_and_its_namesake_stays() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.cloud.create_namesake("worker", OTHER_ACCOUNT);
    stack.settings.account = OTHER_ACCOUNT;
    stack.destroy().fails_with(&[OTHER_ACCOUNT_ERROR, "pulumi state delete"]).writes(&[]);
    assert_eq!(stack.ids(), ["worker"]);
}

#[test]
fn claim_in_the_callers_account_does_not_drop_an_entry_of_another_account() {
    let mut stack = Stack::deployed(&table("orders").named("old"));
    stack.settings.account = OTHER_ACCOUNT;
    stack
        .up(&table("orders").named("new"))
        .fails_with(&[OTHER_ACCOUNT_ERROR])
        .writes(&["create orders in 210987654321"]);
    assert_eq!(stack.ids(), ["orders", "orders"]);
}

#[test]
fn create_that_fails_without_a_diff_blocks_every_delete_of_its_urn() {
    let mut stack = after_failed_revert();
    let outcome = stack.run().continue_on_error().register(&table("orders").forced()).finish();
    outcome.fails_with(&[FAILED_OR_SKIPPED]).writes(&["create orders"]);
    assert_eq!(stack.ids(), ["orders", "orders-v2", "orders"]);

    stack.up(&table("orders")).succeeds().writes(&["delete orders-v2"]);
    assert_eq!(stack.ids(), ["orders"]);
}

#[test]
fn create_that_fails_after_a_diff_postpones_the_delete_of_an_original() {
    let mut stack = Stack::after_failed_replacement(&table("first"), &table("second"));
    stack.cloud.fail_next("create", Fault::Denied);
    let outcome = stack.run().continue_on_error().register(&table("third")).finish();
    outcome.fails_with(&[FAILED_OR_SKIPPED]).writes(&["create third"]);

    stack.up(&table("third")).succeeds().writes(&["create third", "delete second", "delete first"]);
}

#[test]
fn failed_create_blocks_no_delete_of_a_caller_other_than_the_engine() {
    let mut stack = Stack::new();
    stack.settings.provider = "not-a-uuid".to_owned();
    stack.up(&table("first")).succeeds();
    stack.up_until_deletions(&table("second")).succeeds();
    stack.cloud.fail_next("create", Fault::Denied);
    let outcome = stack.run().continue_on_error().register(&table("third").forced()).finish();
    outcome.writes(&["create third", "delete first"]);
}

#[test]
fn claim_outranks_a_failed_step() {
    let mut stack = after_failed_revert();
    let run = stack.run().continue_on_error().register(&table("orders").named("copy").importing("orders"));
    let outcome = run.register(&table("orders").forced()).finish();
    outcome.warns(&["orders was not deleted"]).fails_with(&["orders-v2", FAILED_OR_SKIPPED]).writes(&["create orders"]);
}

#[test]
fn claimed_entry_leaves_the_state_and_its_resource_stays() {
    let mut stack = after_failed_revert();
    let outcome = stack.up(&table("orders"));
    outcome.succeeds().warns(&["orders was not deleted: its replacement in the state has the same identifier"]);
    outcome.writes(&["delete orders-v2"]);
    assert_eq!(stack.ids(), ["orders"]);
    stack.assert_destroys();
}

#[test]
fn claim_outranks_a_failed_replacement_and_the_protection() {
    let mut stack = Stack::deployed(&log_group("app"));
    stack.settings.config = json!({"protectData": true});
    let outcome = stack.up(&log_group("app").named("new").importing("app"));
    outcome.succeeds().warns(&["app was not deleted"]).writes(&[]);

    let mut stack = Stack::disposable(&log_group("app"));
    stack.cloud.fail_next("create", Fault::Halfway);
    let run = stack.run().continue_on_error().register(&log_group("app-v2"));
    let outcome = run.register(&log_group("app").named("new").importing("app")).finish();
    outcome
        .warns(&["app was not deleted"])
        .never_mentions(HALF_REPLACED)
        .never_mentions(FAILED_OR_SKIPPED)
        .writes(&["create app-v2"]);
}

#[test]
fn original_of_a_replacement_that_failed_halfway_stays_until_the_next_run() {
    let aliased = function("worker-v2").named("new").formerly("main");
    for (renamed, error) in [(function("worker-v2"), FAILED_OR_SKIPPED), (aliased, HALF_REPLACED)] {
        let mut stack = Stack::deployed(&function("worker"));
        stack.cloud.fail_next("create", Fault::Halfway);
        let outcome = stack.run().continue_on_error().register(&renamed).finish();
        outcome.fails_with(&[error]).writes(&["create worker-v2"]);
        assert_eq!(stack.ids(), ["worker", "worker-v2"]);

        stack.up(&renamed).succeeds();
        assert_eq!(stack.cloud.resources(), ["worker-v2"]);
    }
}

#[test]
fn original_is_deleted_once_an_update_has_finished_its_replacement() {
    let mut stack = Stack::disposable(&log_group("first"));
    stack.cloud.fail_next("create", Fault::Halfway);
    let second = log_group("second");
    stack.run().register(&second).retry(&second).finish().succeeds();
    assert_eq!(stack.cloud.resources(), ["second"]);
}

#[test]
fn failed_replacement_outranks_the_protection() {
    let mut stack = Stack::deployed(&log_group("first"));
    // The allowance gets the replacement past Diff, but the old entry has the former logical name.
    stack.settings.config = json!({"protectData": true, "allowDataLoss": ["new"]});
    stack.cloud.fail_next("create", Fault::Halfway);
    let outcome = stack.run().continue_on_error().register(&log_group("second").named("new").formerly("main")).finish();
    outcome.fails_with(&[HALF_REPLACED]).never_mentions(PROTECTED).writes(&["create second"]);
}

#[test]
fn original_that_is_wanted_again_fails_with_the_import_even_if_it_is_protected() {
    for is_protected in [false, true] {
        let mut stack = Stack::after_failed_replacement(&log_group("app"), &log_group("app-v2"));
        stack.settings.config = json!({"protectData": is_protected});
        stack.up(&log_group(None)).fails_with(&["app was not deleted", "`import: app`"]).writes(&[]);
    }
}

#[test]
fn protected_data_is_deleted_only_if_its_loss_is_allowed() {
    let orders = table("orders");
    for allowance in ["main".to_owned(), orders.urn()] {
        let mut stack = Stack::deployed(&orders);
        stack.settings.config = json!({"protectData": true, "allowDataLoss": ["other"]});
        stack.destroy().fails_with(&["this run would delete AWS::DynamoDB::Table orders", PROTECTED]).writes(&[]);

        stack.settings.config["allowDataLoss"] = json!([allowance]);
        stack.destroy().succeeds().writes(&["delete orders"]);
    }
}

#[test]
fn protection_rejects_the_plan_of_a_replacement_but_not_of_an_update() {
    let mut stack = Stack::deployed(&log_group("app"));
    stack.settings.config = json!({"protectData": true});
    stack.preview(&log_group("app-v2")).fails_with(&["a change of logGroupName would replace", PROTECTED]);
    stack.up(&log_group("app-v2")).fails_with(&[PROTECTED]).writes(&[]);
    stack.up(&log_group("app").with("retentionInDays", json!(7))).succeeds().writes(&["update app"]);
}

#[test]
fn protection_rejects_a_probe_but_not_the_diff_of_a_refresh() {
    let group = log_group("app");
    let mut stack = Stack::deployed(&group);
    stack.settings.config = json!({"protectData": true});
    stack.run().probe(&group, "logGroupName").stop().fails_with(&["would replace", PROTECTED]).writes(&[]);
    stack.cloud.change("app", json!({"LogGroupName": "APP-2"}));
    stack.refresh().succeeds();
}

#[test]
fn protection_ignores_a_resource_without_data() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.settings.config = json!({"protectData": true});
    stack.up(&function("worker-v2")).succeeds().writes(&["create worker-v2", "delete worker"]);
    stack.assert_destroys();
}

#[test]
fn instance_of_a_cluster_holds_no_data() {
    let mut stack = Stack::deployed(&database("single"));
    stack.settings.config = json!({"protectData": true});
    stack.destroy().fails_with(&[PROTECTED]).writes(&[]);

    let reader =
        |name| database(name).with("dbClusterIdentifier", json!("orders")).with("engine", json!("aurora-postgresql"));
    let mut stack = Stack::deployed(&reader("first"));
    stack.settings.config = json!({"protectData": true});
    stack.up(&reader("second")).succeeds().never_mentions("with its data").writes(&["create second", "delete first"]);
    stack.assert_destroys();
}

#[test]
fn entry_without_an_objection_is_deleted() {
    let mut stack = Stack::disposable(&table("orders"));
    let outcome = stack.up(&table("orders-v2"));
    outcome.succeeds().warns(&["a replacement deletes the existing AWS::DynamoDB::Table with its data"]);
    outcome.writes(&["create orders-v2", "delete orders"]);
    stack.destroy().succeeds().writes(&["delete orders-v2"]);
}
