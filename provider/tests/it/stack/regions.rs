//! An entry stays in its recorded region, whatever the provider's is.

use serde_json::json;

use super::driver::{OTHER_REGION, Outcome, REGION, Stack, bucket, log_group, role, table, vpc};

const STAYS: &str = "existing resources stay in eu-west-1, although new ones are created in eu-west-2";
const NO_REPLACEMENT: &str = "app stays in eu-west-1, but its replacement would be created in eu-west-2";

/// Deploys resources whose ARNs have a region or none, one without an ARN, and a global one.
fn up_mixed(stack: &mut Stack) -> Outcome {
    let run = stack.run().register(&log_group("app")).register(&table("orders")).register(&bucket("files"));
    run.register(&vpc()).register(&role("deploy")).finish()
}

#[test]
fn wrong_region_and_its_revert_change_nothing() {
    let mut stack = Stack::new();
    up_mixed(&mut stack).succeeds();
    stack.settings.region = OTHER_REGION;
    up_mixed(&mut stack).changes_nothing().warns(&[STAYS]);
    stack.refresh().changes_nothing();
    assert_eq!(stack.ids().len(), 5);

    stack.settings.region = REGION;
    up_mixed(&mut stack).changes_nothing().never_mentions("existing resources stay");
    stack.assert_destroys();
}

#[test]
fn warning_about_the_region_names_one_resource_and_is_not_repeated() {
    let up = |stack: &mut Stack| stack.run().register(&log_group("app")).register(&vpc().named("network")).finish();
    let mut stack = Stack::new();
    up(&mut stack).succeeds();
    stack.settings.region = OTHER_REGION;
    up(&mut stack).warns(&[STAYS]).warns(&["resource \"main\": this and other"]);
}

#[test]
fn update_and_delete_go_to_the_recorded_region() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.settings.region = OTHER_REGION;
    let tagged = table("orders").with("tags", json!([{"key": "team", "value": "shop"}]));
    stack.up(&tagged).succeeds().warns(&[STAYS]).writes(&["update orders"]);
    stack.destroy().succeeds().writes(&["delete orders"]);
}

#[test]
fn copy_of_a_stack_is_warned_before_and_during_a_delete() {
    let mut stack = Stack::new();
    up_mixed(&mut stack).succeeds();
    stack.settings.region = OTHER_REGION;
    up_mixed(&mut stack).warns(&[STAYS, "if this stack is a copy of another, neither replace nor destroy anything"]);
    let outcome = stack.destroy();
    for id in ["app", "orders", "files"] {
        outcome
            .warns(&[&format!("this run deletes {id} in eu-west-1, although new resources are created in eu-west-2")]);
    }
    outcome.succeeds().never_mentions("deletes deploy");
}

#[test]
fn only_a_forced_replacement_moves_a_resource() {
    let mut stack = Stack::deployed(&log_group("app"));
    stack.settings.region = OTHER_REGION;
    stack.up(&log_group("app-v2")).fails_with(&[NO_REPLACEMENT]).writes(&[]);
    let edited = log_group("app").with("retentionInDays", json!(7));
    stack.up(&edited.replaced_on_changes()).fails_with(&[NO_REPLACEMENT]).writes(&[]);
    stack.run().probe(&log_group("app"), "logGroupName").stop().fails_with(&[NO_REPLACEMENT]).writes(&[]);
    stack.up(&log_group("app-v2").forced()).succeeds().writes(&["create app-v2 in eu-west-2", "delete app"]);
}

#[test]
fn caller_other_than_the_engine_gets_no_location_and_no_originals() {
    let stored_keys = |stack: &mut Stack| {
        stack.up(&table("orders")).succeeds();
        stack.up_until_deletions(&table("orders-v2")).succeeds();
        ["__region", "__account", "__previous"].map(|key| stack.current().outputs.contains_key(key))
    };
    assert_eq!(stored_keys(&mut Stack::unguarded()), [true; 3]);

    let mut stack = Stack::unguarded();
    stack.settings.provider = "not-a-uuid".to_owned();
    assert_eq!(stored_keys(&mut stack), [false; 3]);
    stack.up(&table("orders")).fails_with(&["already exists"]).writes(&["create orders"]);
}

#[test]
fn bucket_without_a_recorded_region_has_that_of_its_domain_name() {
    let mut stack = Stack::deployed(&bucket("a.s3.us-east-2.b"));
    stack.forget_locations();
    stack.settings.region = OTHER_REGION;
    stack.refresh().succeeds();
    assert_eq!(stack.ids().len(), 1);

    // A label that is no region would end up in a host name.
    stack.forget_locations();
    stack.settings.region = REGION;
    stack.current().outputs.insert("regionalDomainName".to_owned(), "files.s3.amazonaws.com".into());
    stack.assert_destroys();
}
