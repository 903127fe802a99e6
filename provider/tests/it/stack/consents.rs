//! A printed consent covers one record, and is given where the user's frontend reads settings.

use serde_json::json;

use super::driver::{Stack, file_system, log_group, table};

const REFUSED: &str = "and lose ";

#[test]
fn consent_covers_neither_the_successor_nor_a_later_namesake() {
    let mut stack = Stack::deployed(&table("orders"));
    let first = stack.up(&table("orders-v2"));
    stack.consent(&first);
    stack.up(&table("orders-v2")).succeeds();
    let second = stack.up(&table("orders"));
    second.fails_with(&["orders-v2 and lose its data"]).writes(&[]);

    stack.consent(&second);
    stack.up(&table("orders")).succeeds();
    stack.consent(&first);
    stack.up(&table("orders-v2")).fails_with(&[REFUSED]).writes(&[]);
}

#[test]
fn one_consent_covers_a_replacement_under_an_alias() {
    let mut stack = Stack::deployed(&table("orders"));
    let renamed = table("orders-v2").named("renamed").formerly("main");
    let refused = stack.up(&renamed);
    stack.consent(&refused);
    stack.up(&renamed).succeeds().writes(&["create orders-v2", "delete orders"]);
}

#[test]
fn revert_needs_only_the_consent_for_the_new_store() {
    for (old, new) in [(table("orders"), table("orders-v2")), (file_system(false), file_system(true))] {
        let mut stack = Stack::deployed(&old);
        let original = stack.first_id();
        let refused = stack.up(&new);
        stack.consent(&refused);
        stack.up_until_deletions(&new).succeeds();

        let refused = stack.up(&old);
        refused.fails_with(&[&format!("the revert to {original} would delete")]).writes(&[]);
        stack.consent(&refused);
        stack.up(&old).succeeds().warns(&["is taken back"]);
        assert_eq!(stack.cloud.resources(), [original]);
    }
}

#[test]
fn consent_for_the_new_store_withdraws_the_one_for_the_original() {
    let mut stack = Stack::deployed(&file_system(false));
    let original = stack.first_id();
    let refused = stack.up(&file_system(true));
    stack.consent(&refused);
    // A forced replacement records no original, so the revert cannot take it back.
    stack.up_until_deletions(&file_system(true).forced()).succeeds();

    let refused = stack.up(&file_system(false));
    stack.consent(&refused);
    stack.up(&file_system(false)).fails_with(&[REFUSED, &format!("`import: {original}`")]);
    assert!(stack.cloud.resources().contains(&original));
}

#[test]
fn run_prints_one_consent_for_the_old_records_of_a_urn() {
    let mut stack = Stack::deployed(&file_system(false));
    for _ in 0..2 {
        stack.up_until_deletions(&file_system(false).forced()).succeeds();
    }

    for is_first in [true, false] {
        let refused = stack.run().continue_on_error().register(&file_system(false)).finish();
        refused.fails_with(&[if is_first { "Answer that first" } else { "withdraws the earlier consent" }]);
        stack.consent(&refused);
    }
    stack.up(&file_system(false)).succeeds();
    assert_eq!(stack.cloud.resources(), stack.ids());
}

#[test]
fn consent_for_inputs_does_not_cover_the_successor_that_has_the_same() {
    let named = [table("orders"), log_group("audit")].map(|resource| resource.deleted_first());
    for resource in named.into_iter().chain([file_system(false), file_system(false).with("encrypted", json!(null))]) {
        let triggered = resource.clone().triggered();
        let mut stack = Stack::deployed(&resource);
        let refused = stack.preview(&triggered);
        refused.fails_with(&["a resource option would replace", "'inputs@i"]).never_mentions("urn:pulumi");
        stack.consent(&refused);
        stack.up(&triggered).succeeds().plans(&["replace"]);
        stack.refresh().succeeds();

        let successor = stack.first_id();
        let refused = stack.up(&triggered);
        refused.fails_with(&["this run would delete", &successor]);
        assert!(stack.cloud.resources().contains(&successor));
        stack.consent(&refused);
        stack.up(if stack.ids().len() == 1 { &triggered } else { &resource }).succeeds();
        assert_eq!(stack.ids().len(), 1);
    }
}

#[test]
fn logical_name_and_urn_in_allow_data_loss_are_lasting_exemptions() {
    for name in ["main".to_owned(), table("orders").urn()] {
        let mut stack = Stack::deployed(&table("orders"));
        stack.settings.config = json!({"allowDataLoss": [name]});
        stack.up(&table("orders-v2")).succeeds();
        stack.up(&table("orders-v3").triggered()).succeeds();
        stack.up(&table("other").named("other")).succeeds().writes(&["create other", "delete orders-v3"]);
        stack.up(&table("other-v2").named("other")).fails_with(&[REFUSED]);
    }
}

#[test]
fn consent_in_the_arguments_of_the_new_provider_reaches_the_old_one() {
    let mut stack = Stack::deployed(&table("orders"));
    let refused = stack.up(&table("orders-v2"));
    stack.consent(&refused);
    stack.upgrade_sdk();
    let run = stack.run().register(&table("orders-v2")).with_settings(|settings| settings.config = json!({}));
    run.finish().succeeds().writes(&["create orders-v2", "delete orders"]);
}

#[test]
fn step_fits_the_frontend() {
    for (variable, in_up, in_destroy) in [
        ("PULUMI_AUTOMATION_API", "`setConfig`", "`setConfig`"),
        ("SST_SERVER", "sst.config.ts:\n    allowDataLossOnce: { urn", "`sst refresh`"),
        ("UBX_ENGINE", "IR:\n    \"allow_data_loss_once\": {\"urn", "`protect_data`"),
    ] {
        let mut stack = Stack::deployed(&table("orders"));
        stack.settings.environment.insert(variable, "true".to_owned());
        stack.up(&table("orders-v2")).fails_with(&[in_up]);
        stack.settings.config = json!({"protectData": true});
        stack.destroy().fails_with(&["which `protectData` forbids", in_destroy]);
    }
}
