//! An original without a unique id or a creation time is taken back only with another proof.

use serde_json::json;

use super::driver::{ACCOUNT, Fault, Resource, Stack, alarm, bucket, function, resource, role, table};

const REFRESH: &str = "run:\n    pulumi up --refresh --stack dev\n";

/// Renames `first` to `second` in a run that succeeds, after which someone else creates the same resource as `first`.
fn with_namesake(named: fn(&str) -> Resource) -> Stack {
    let mut stack = Stack::disposable(&named("first").retained());
    stack.up(&named("second")).succeeds();
    stack.cloud.create_namesake("first", ACCOUNT);
    stack
}

#[test]
fn revert_without_proof_fails_and_the_printed_refresh_takes_the_original_back() {
    let unprovable: [fn(&str) -> Resource; 2] = [alarm, |name| bucket(name)];
    for named in unprovable {
        for upgrades_sdk in [false, true] {
            let mut stack = Stack::after_failed_replacement(&named("first"), &named("second"));
            if upgrades_sdk {
                stack.upgrade_sdk();
            }
            stack.up(&named("first")).fails_with(&[REFRESH, "`import: first`"]);
            let outcome = stack.run().refresh().register(&named("first")).finish();
            outcome.succeeds().warns(&["first is taken back"]).writes(&["delete second"]);
            assert_eq!((stack.ids(), stack.cloud.resources()), (vec!["first"], vec!["first".to_owned()]));
        }
    }
}

#[test]
fn refresh_also_proves_an_original_that_has_changed() {
    for (named, change) in [(function as fn(&str) -> Resource, "Description"), (table, "TableClass")] {
        let mut stack = Stack::after_failed_replacement(&named("first"), &named("second"));
        stack.cloud.change("first", json!({change: "STANDARD"}));
        stack.up(&named("first")).fails_with(&[REFRESH]);
        stack.run().refresh().register(&named("first")).finish().succeeds().writes(&["delete second"]);
    }
}

#[test]
fn identical_resource_of_another_owner_is_never_taken() {
    for named in [function, alarm, |name: &str| bucket(name)] {
        let mut stack = with_namesake(named);
        stack.up(&named("first")).fails_with(&["already exists"]).never_mentions("is taken back");
        stack.run().refresh().register(&named("first")).finish().fails_with(&["already exists"]);
        assert_eq!(stack.ids(), ["second"]);
    }
}

#[test]
fn record_of_another_resource_with_that_id_is_no_proof() {
    let mut stack = Stack::deployed(&alarm("first"));
    stack.up(&alarm("second")).succeeds();
    let other = alarm("first").named("other");
    stack.run().register(&alarm("second")).register(&other).finish().succeeds();
    let outcome = stack.run().refresh().register(&other).register(&alarm("first")).finish();
    outcome.fails_with(&["already exists"]).never_mentions("is taken back");
}

#[test]
fn refresh_does_not_outweigh_another_unique_id_of_a_store() {
    let mut stack = Stack::after_failed_replacement(&table("first"), &table("second"));
    stack.cloud.create_namesake("first", ACCOUNT);
    stack.run().refresh().register(&table("first")).finish().fails_with(&["cannot be taken back"]).writes(&[]);
}

#[test]
fn child_is_taken_back_with_its_parent_only() {
    let policy = |role: &str, name: &str| {
        let document = json!({"Version": "2012-10-17", "Statement": []});
        resource("iam:RolePolicy", json!({"policyName": name, "roleName": role, "policyDocument": document}))
            .named("policy")
    };
    let mut stack = Stack::new();
    stack.run().register(&role("first")).register(&policy("first", "read")).finish().succeeds();
    stack.run().register(&role("second")).register(&policy("second", "write")).stop().succeeds();
    let outcome = stack.run().register(&role("first")).register(&policy("first", "read")).finish();
    outcome.succeeds().warns(&["read|first is taken back"]);
    assert_eq!(stack.cloud.resources(), ["first", "read|first"]);

    stack.run().register(&role("first")).register(&policy("shared", "write")).stop().succeeds();
    stack.run().register(&role("first")).register(&policy("first", "read")).finish().fails_with(&["already exists"]);
}

#[test]
fn killed_create_of_a_former_name_is_resumed() {
    for named in [table, |name: &str| bucket(name)] {
        let mut stack = Stack::disposable(&named("first"));
        stack.up(&named("second")).succeeds();
        stack.cloud.fail_next("create", Fault::Killed);
        stack.up(&named("first")).fails_with(&["was killed"]);
        stack.up(&named("first")).succeeds().writes(&["delete second"]);
    }
}

#[test]
fn killed_create_of_another_name_gives_up_no_original() {
    let mut stack = Stack::after_failed_replacement(&bucket("first"), &bucket("second"));
    stack.cloud.fail_next("create", Fault::Killed);
    stack.up(&bucket("third")).fails_with(&["was killed"]);
    stack.up(&bucket("first")).fails_with(&["creating resource"]).writes(&["create first"]);
    assert!(stack.cloud.resources().contains(&"first".to_owned()));
}
