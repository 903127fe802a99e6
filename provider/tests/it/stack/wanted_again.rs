//! When a run that leaves the current entry in place may be a revert, so that the Delete of the original fails.

use serde_json::json;

use super::driver::{OTHER_REGION, REGION, Resource, Stack, function, log_group, table, vpc};

const NOT_DELETED: &str = "was not deleted";
const GIVE_UP: &str = "deploy once with the inputs of its replacement";

#[test]
fn program_that_had_dropped_the_name_keeps_the_original_with_the_advised_import() {
    let mut stack = Stack::disposable(&log_group("app"));
    stack.up(&log_group(None)).changes_nothing();
    stack.up_until_deletions(&log_group("app-v2")).succeeds();
    stack
        .up(&log_group(None))
        .fails_with(&["app was not deleted", "`import: app`", "deletes its replacement"])
        .writes(&[]);

    stack.up(&log_group(None).importing("app")).succeeds().writes(&["delete app-v2"]);
    stack.up(&log_group(None)).changes_nothing();
    assert_eq!(stack.cloud.resources(), ["app"]);
}

#[test]
fn omitted_name_returns_to_no_explicit_one_and_the_advised_run_gives_it_up() {
    let mut stack = Stack::after_failed_replacement(&log_group("app"), &log_group("app-v2"));
    stack.up(&log_group(None)).plans(&["same"]).fails_with(&[NOT_DELETED, GIVE_UP]).writes(&[]);

    stack.up(&log_group("app-v2")).succeeds().writes(&["delete app"]);
    stack.up(&log_group(None)).changes_nothing();
    assert_eq!(stack.cloud.resources(), ["app-v2"]);
}

#[test]
fn process_of_an_older_provider_learns_that_the_original_is_wanted() {
    let mut stack = Stack::disposable(&log_group("app"));
    stack.upgrade_sdk();
    stack.up_until_deletions(&log_group("app-v2")).succeeds();
    stack.up(&log_group(None)).fails_with(&["app was not deleted", GIVE_UP]).writes(&[]);
    stack.up(&log_group("app-v2")).succeeds().writes(&["delete app"]);
}

#[test]
fn original_without_data_is_deleted_although_it_is_wanted() {
    let mut stack = Stack::after_failed_replacement(&function("worker"), &function("worker-v2"));
    stack.up(&function("worker").with("functionName", json!(null))).succeeds().writes(&["delete worker"]);
}

#[test]
fn revert_of_a_failed_move_keeps_an_original_without_data_until_either_step() {
    let mut stack = half_a_move(&vpc());
    let original = stack.first_id();
    let import = format!("`import: {original}`");
    stack.up(&vpc()).fails_with(&[NOT_DELETED, &import, "deploy once with the region of its replacement"]).writes(&[]);
    stack.up(&vpc().importing(&original)).succeeds();
    assert_eq!(stack.cloud.resources(), [original]);

    let mut stack = half_a_move(&function("worker"));
    stack.up(&function("worker")).fails_with(&[NOT_DELETED]).writes(&[]);
    stack.settings.region = OTHER_REGION;
    stack.up(&function("worker")).succeeds().writes(&["delete worker"]);

    let mut stack = half_a_move(&function("worker"));
    stack.cloud.deny("worker");
    stack.up(&function("worker")).fails_with(&[NOT_DELETED]).writes(&[]);
}

#[test]
fn refused_delete_of_a_moved_store_names_its_region() {
    let mut stack = half_a_move(&table("orders"));
    stack.settings.region = OTHER_REGION;
    stack.settings.config = json!({});
    stack
        .up(&table("orders"))
        .fails_with(&["orders in eu-west-1 and lose", "set the provider's region to eu-west-1, and"]);
}

#[test]
fn original_that_cannot_be_taken_back_is_wanted() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app"));
    let original = stack.first_id();
    stack.cloud.change(&original, json!({"RetentionInDays": 7}));
    let outcome = stack.up(&log_group(None));
    outcome.plans(&["same"]).fails_with(&[NOT_DELETED, &format!("`import: {original}`")]).writes(&[]);
}

#[test]
fn original_with_a_generated_name_is_wanted_rather_than_a_later_one_with_an_explicit_name() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app"));
    let original = stack.first_id();
    stack.up_until_deletions(&log_group("app-v2")).succeeds();
    stack.cloud.change(&original, json!({"RetentionInDays": 7}));
    stack.up(&log_group(None)).fails_with(&[&format!("{original} was not deleted")]).writes(&["delete app"]);
}

#[test]
fn original_that_someone_has_deleted_blocks_no_revert() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app"));
    stack.cloud.delete(&stack.first_id());
    stack.up(&log_group(None)).succeeds().plans(&["same"]);
    assert_eq!(stack.ids(), ["app"]);
    assert_eq!(stack.cloud.resources(), ["app"]);
}

#[test]
fn revert_in_another_region_keeps_the_original_until_the_region_is_restored() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app"));
    let original = stack.first_id();
    stack.settings.region = OTHER_REGION;
    stack.up(&log_group(None)).fails_with(&["to keep it, set the provider's region to eu-west-1"]).writes(&[]);

    stack.settings.region = REGION;
    stack.up(&log_group(None)).succeeds();
    assert_eq!(stack.cloud.resources(), [original]);
}

#[test]
fn original_in_the_providers_region_is_wanted_while_the_current_entry_is_elsewhere() {
    let mut stack = half_a_move(&table("orders"));
    let advice =
        [NOT_DELETED, r#"`import: '{"TableName":"orders"}'`"#, "deploy once with the region of its replacement"];
    stack.up(&table("orders")).fails_with(&advice).writes(&[]);

    stack
        .up(&table("orders").importing(r#"{"TableName":"orders"}"#))
        .succeeds()
        .writes(&["delete orders in eu-west-2"]);
}

#[test]
fn original_outside_the_providers_region_is_not_wanted_for_its_region() {
    for region in [OTHER_REGION, "eu-west-3"] {
        let mut stack = half_a_move(&table("orders"));
        stack.settings.region = region;
        stack.up(&table("orders")).succeeds().writes(&["delete orders"]);
    }
}

/// Moves a resource to the other region in a run that fails before it deletes the original, and restores the region.
fn half_a_move(resource: &Resource) -> Stack {
    let mut stack = Stack::disposable(resource);
    stack.settings.region = OTHER_REGION;
    stack.up_until_deletions(&resource.clone().forced()).succeeds();
    stack.settings.region = REGION;
    stack
}
