//! The calls that claim an identifier, and the Deletes that a claim reaches.

use serde_json::json;
use value::json::{ASSET_SIGNATURE, SIGNATURE_KEY};

use super::after_failed_revert;
use super::driver::{Fault, Journal, OTHER_REGION, Stack, function, resource, role, table};

const CREATED: &str = "was not deleted: the resource that this run created has the same identifier";
const LISTED: &str = "was not deleted: its replacement in the state has the same identifier";

#[test]
fn create_claims_its_identifier() {
    let mut stack = Stack::deployed(&function("worker").named("old"));
    stack.cloud.delete("worker");
    stack.up(&function("worker").named("new")).succeeds().warns(&[CREATED]).writes(&["create worker"]);
    stack.assert_destroys();
}

#[test]
fn claim_of_the_programs_diff_does_not_spare_the_current_entry() {
    let mut stack = Stack::deployed(&role("deploy"));
    let moved = role("deploy").with("path", json!("/team/"));
    stack.up(&moved).succeeds().plans(&["replace"]).writes(&["delete deploy", "create deploy"]);
}

#[test]
fn probed_dependent_is_deleted_and_created_again() {
    let deploy = role("deploy");
    let mut stack = Stack::deployed(&deploy);
    stack.run().probe(&deploy, "description").register(&deploy).finish().changes_nothing();
    stack
        .run()
        .probe(&deploy, "path")
        .register(&deploy)
        .finish()
        .succeeds()
        .writes(&["delete deploy", "create deploy"]);
}

#[test]
fn diff_of_a_refresh_claims_for_the_latest_entry() {
    let mut stack = after_failed_revert();
    let outcome = stack.run().refresh().finish();
    outcome.succeeds().warns(&[LISTED]).writes(&["delete orders", "delete orders-v2"]);
}

#[test]
fn destroy_claims_nothing() {
    let mut stack = after_failed_revert();
    let outcome = stack.destroy();
    outcome.succeeds().never_mentions("was not deleted").writes(&[
        "delete orders",
        "delete orders-v2",
        "delete orders",
    ]);
}

#[test]
fn update_of_a_skipped_dependent_claims_in_any_process() {
    for has_new_provider in [false, true] {
        let mut stack = after_failed_revert();
        if has_new_provider {
            stack.upgrade_sdk();
        }
        stack.cloud.fail_next("create", Fault::Denied);
        let outcome = stack.run().continue_on_error().register(&function("worker")).skip(&table("orders")).finish();
        outcome.warns(&[LISTED]);
        // Only the process that got the Update knows that the step was skipped.
        let left: &[&str] = if has_new_provider { &["orders"] } else { &["orders", "orders-v2"] };
        assert_eq!(stack.cloud.resources(), left);
        assert_eq!(stack.ids().len(), left.len());
    }
}

#[test]
fn update_of_a_skipped_dependent_claims_whatever_its_inputs_and_kind() {
    let asset = json!({SIGNATURE_KEY: ASSET_SIGNATURE, "text": "pass"});
    let with_asset = function("app").with("code", json!({"zipFile": asset}));
    let inputs = json!({"type": "AWS::Logs::LogGroup", "properties": {"LogGroupName": "app"}});
    let extension = resource("index:ExtensionResource", inputs);
    for (deployed, id, unchecked) in
        [(function("app"), "app", with_asset), (extension.clone(), "AWS::Logs::LogGroup#app", extension)]
    {
        let mut stack = Stack::deployed(&deployed.clone().named("old"));
        stack.up_until_deletions(&deployed.importing(id)).succeeds();
        stack.run().skip(&unchecked).finish().succeeds().warns(&[LISTED]).writes(&[]);
    }
}

#[test]
fn claim_covers_only_its_region_unless_the_type_is_global() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.settings.region = OTHER_REGION;
    stack.up(&function("worker").forced()).succeeds().writes(&["create worker in eu-west-2", "delete worker"]);

    let mut stack = Stack::deployed(&role("deploy").named("old"));
    stack.settings.region = OTHER_REGION;
    stack.up(&role("deploy").named("new").importing("deploy")).succeeds().warns(&[LISTED]).writes(&[]);
}

#[test]
fn claim_reaches_the_process_of_an_older_provider() {
    for (journal, is_temporary_folder_writable) in
        [(Journal::On, false), (Journal::Off, true), (Journal::Unwritable, true)]
    {
        let mut stack = Stack::unguarded();
        stack.settings.journal = journal;
        stack.settings.is_temporary_folder_writable = is_temporary_folder_writable;
        stack.up(&table("orders")).succeeds();
        stack.upgrade_sdk();
        stack.up_until_deletions(&table("orders-v2")).succeeds();
        stack.up(&table("orders")).succeeds().warns(&[CREATED]).writes(&["delete orders-v2"]);
        assert_eq!(stack.cloud.resources(), ["orders"], "{journal:?}");
    }
}

#[test]
fn resumed_create_spares_the_old_entry_with_its_own_warning() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.cloud.delete("worker");
    stack.cloud.fail_next("create", Fault::Killed);
    stack.up(&function("worker").forced()).fails_with(&["killed"]).writes(&["create worker"]);
    let outcome = stack.up(&function("worker").forced());
    outcome.succeeds().warns(&["this run recovered it from an interrupted create"]).never_mentions(CREATED).writes(&[]);
}

#[test]
fn resumed_create_does_not_spare_its_namesake_in_another_region() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.settings.region = OTHER_REGION;
    stack.cloud.fail_next("create", Fault::Killed);
    stack.up(&function("worker").forced()).fails_with(&["killed"]).writes(&["create worker in eu-west-2"]);
    stack.up(&function("worker").forced()).succeeds().writes(&["delete worker"]);
}
