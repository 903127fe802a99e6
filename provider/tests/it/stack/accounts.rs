//! When an entry is in another account, and what each call does with it.

use serde_json::json;

use super::driver::{ACCOUNT, OTHER_ACCOUNT, Stack, bucket, function, resource, vpc};

const MISMATCH: &str = "belongs to account 123456789012, but the credentials are for account 210987654321";

#[test]
fn only_a_diff_without_a_change_passes_with_other_credentials() {
    let worker = function("worker");
    let mut stack = Stack::deployed(&worker);
    stack.cloud.create_namesake("worker", OTHER_ACCOUNT);
    stack.settings.account = OTHER_ACCOUNT;
    stack.up(&worker).changes_nothing().warns(&["existing resources belong to account 123456789012"]);
    stack.preview(&worker.clone().with("timeout", json!(9))).fails_with(&[MISMATCH]);
    stack.up(&function("worker-v2")).fails_with(&[MISMATCH]).writes(&[]);
    stack.refresh().fails_with(&[MISMATCH]);
    assert_eq!(stack.ids(), ["worker"]);

    stack.settings.account = ACCOUNT;
    stack.up(&worker).changes_nothing().never_mentions("account");
}

#[test]
fn update_without_a_change_fails_with_other_credentials() {
    let worker = function("worker");
    let mut stack = Stack::deployed(&worker);
    // The engine updates an entry with errors even if Diff reports no change.
    stack.current().has_errors = true;
    stack.settings.account = OTHER_ACCOUNT;
    stack.up(&worker).plans(&["update"]).fails_with(&[MISMATCH]).writes(&[]);
}

#[test]
fn state_without_an_account_has_that_of_its_arn() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.forget_locations();
    stack.cloud.create_namesake("worker", OTHER_ACCOUNT);
    stack.settings.account = OTHER_ACCOUNT;
    stack.destroy().fails_with(&[MISMATCH]).writes(&[]);
}

#[test]
fn namesake_without_an_arn_is_not_the_resource() {
    let mut stack =
        Stack::deployed(&resource("ssm:Parameter", json!({"name": "app1", "type": "String", "value": "x"})));
    stack.cloud.create_namesake("app1", OTHER_ACCOUNT);
    stack.settings.account = OTHER_ACCOUNT;
    stack.destroy().fails_with(&[MISMATCH]).writes(&[]);
}

#[test]
fn account_without_an_arn_is_recorded_by_a_read_that_finds_the_generated_id() {
    let mut stack = Stack::deployed(&vpc());
    stack.forget_locations();
    stack.refresh().succeeds();
    stack.settings.account = OTHER_ACCOUNT;
    stack.refresh().fails_with(&[MISMATCH]);
    assert_eq!(stack.ids().len(), 1);
}

#[test]
fn resource_that_a_read_finds_is_managed_from_any_account() {
    // The proof is a generated id, or an equal ARN.
    for shared in [vpc(), bucket("files")] {
        let mut stack = Stack::deployed(&shared);
        *stack.current().outputs.get_mut("__account").unwrap() = OTHER_ACCOUNT.into();
        stack.run().refresh().register(&shared).finish().changes_nothing().never_mentions("account");
        stack.assert_destroys();
    }
}

#[test]
fn guard_is_off_without_the_lookup_of_the_account() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.cloud.create_namesake("worker", OTHER_ACCOUNT);
    stack.settings.account = OTHER_ACCOUNT;
    stack.settings.config = json!({"skipCredentialsValidation": true});
    stack.destroy().succeeds().writes(&["delete worker in 210987654321"]);
}

#[test]
fn restriction_of_the_accounts_turns_the_guard_on_again() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.settings.account = OTHER_ACCOUNT;
    stack.settings.config = json!({"skipCredentialsValidation": true, "allowedAccountIds": [ACCOUNT, OTHER_ACCOUNT]});
    stack.destroy().fails_with(&[MISMATCH]).writes(&[]);
}
