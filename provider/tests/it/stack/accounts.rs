//! When an entry is in another account, and what each call does with it.

use serde_json::json;

use super::driver::{ACCOUNT, OTHER_ACCOUNT, Stack, bucket, function, resource, role, table, vpc};

const MISMATCH: &str = "belongs to account 123456789012, but the credentials are for account 210987654321";

#[test]
fn every_call_with_an_entry_fails_with_other_credentials() {
    let worker = function("worker");
    let mut stack = Stack::deployed(&worker);
    stack.cloud.create_namesake("worker", OTHER_ACCOUNT);
    stack.settings.account = OTHER_ACCOUNT;
    stack.preview(&worker).fails_with(&[MISMATCH]);
    stack.preview(&worker.clone().with("timeout", json!(9))).fails_with(&[MISMATCH]);
    stack.up(&function("worker-v2")).fails_with(&[MISMATCH]).writes(&[]);
    stack.refresh().fails_with(&[MISMATCH]);
    assert_eq!(stack.ids(), ["worker"]);

    stack.settings.account = ACCOUNT;
    stack.up(&worker).changes_nothing().never_mentions("account");
}

#[test]
fn entry_that_was_created_in_the_wrong_account_has_a_step_too() {
    let mut stack = Stack::deployed(&vpc());
    stack.settings.account = OTHER_ACCOUNT;
    stack.up(&vpc()).writes(&[]).fails_with(&[
        "if the stack is meant for 123456789012, use credentials of that account",
        "If it is meant for 210987654321, remove the resource from the state, which leaves it in AWS:\n    \
         pulumi state delete",
    ]);
}

#[test]
fn error_of_a_failed_read_is_passed_on() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.settings.account = OTHER_ACCOUNT;
    stack.cloud.deny("worker");
    for outcome in [stack.preview(&function("worker")), stack.refresh(), stack.destroy()] {
        outcome.fails_with(&[MISMATCH, "AccessDeniedException"]).never_mentions("state delete").writes(&[]);
    }
}

#[test]
fn delegated_administrator_manages_what_the_management_account_has_created() {
    let instance = "arn:aws:sso:::instance/ssoins-0123456789abcdef";
    let assignment = json!({
        "instanceArn": instance,
        "permissionSetArn": "arn:aws:sso:::permissionSet/ssoins-0123456789abcdef/ps-0123456789abcdef",
        "principalId": "f81d4fae-7dec-11d0-a765-00a0c91e6bf6",
        "principalType": "GROUP",
        "targetId": ACCOUNT,
        "targetType": "AWS_ACCOUNT",
    });
    let attributes = resource("sso:InstanceAccessControlAttributeConfiguration", json!({"instanceArn": instance}));
    for program in [resource("sso:Assignment", assignment), attributes] {
        let mut stack = Stack::deployed(&program);
        stack.settings.account = OTHER_ACCOUNT;
        // An account of another organization finds nothing.
        stack.refresh().fails_with(&[MISMATCH, "pulumi state delete"]);
        stack.destroy().fails_with(&[MISMATCH]).writes(&[]);

        stack.cloud.create_namesake(instance, OTHER_ACCOUNT);
        stack.run().refresh().register(&program).finish().changes_nothing();
        stack.destroy().succeeds().writes(&[&format!("delete {instance} in {OTHER_ACCOUNT}")]);
    }
}

#[test]
fn arn_of_the_management_account_pins_only_a_type_whose_delete_takes_no_id() {
    let deployed = |token, inputs| {
        let mut stack = Stack::deployed(&resource(token, inputs));
        stack.forget_locations();
        let arn = format!("arn:aws:organizations::{OTHER_ACCOUNT}:policy/o-1/p-1");
        stack.current().outputs.insert("arn".to_owned(), arn.as_str().into());
        stack.cloud.delete(&stack.first_id());
        stack
    };
    let mut stack = deployed("organizations:Policy", json!({"name": "p", "type": "TAG_POLICY", "content": {}}));
    let id = stack.first_id();
    stack.cloud.deny(&id);
    stack.refresh().fails_with(&["AccessDeniedException"]).never_mentions("belongs to").never_mentions("state delete");
    stack.cloud.allow(&id);
    stack.refresh().succeeds();
    assert_eq!(stack.ids(), [""; 0]);

    let mut stack = deployed("organizations:ResourcePolicy", json!({"content": {}}));
    stack.destroy().fails_with(&["belongs to account 210987654321"]).writes(&[]);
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
    stack.settings.account = OTHER_ACCOUNT;
    for config in [json!({"skipRequestingAccountId": true}), json!({"endpoints": {"sts": null}})] {
        stack.settings.config = config;
        stack.settings.config["skipCredentialsValidation"] = json!(true);
        let lookups = stack.cloud.count("getcalleridentity");
        stack.preview(&function("worker")).changes_nothing();
        assert_eq!(stack.cloud.count("getcalleridentity"), lookups);
    }
}

#[test]
fn provider_that_skips_the_validation_still_knows_its_account() {
    let mut stack = Stack::new();
    stack.settings.config = json!({"skipCredentialsValidation": true});
    stack.preview(&table("orders")).succeeds();
    assert_eq!(stack.cloud.count("getcalleridentity"), 0);
    stack.run().register(&table("orders")).register(&vpc().named("network")).finish().succeeds();
    assert_eq!(stack.cloud.count("getcalleridentity"), 1);

    stack.settings.account = OTHER_ACCOUNT;
    stack.refresh().fails_with(&[MISMATCH]);
    stack.cloud.create_namesake("orders", OTHER_ACCOUNT);
    stack.destroy().fails_with(&["orders", MISMATCH]).writes(&[]);
    assert_eq!(stack.ids().len(), 2);
}

#[test]
fn failed_optional_lookup_is_not_repeated_and_stops_nothing() {
    let mut stack = Stack::new();
    stack.settings.config = json!({"skipCredentialsValidation": true});
    stack.cloud.make_unavailable("getcalleridentity");
    stack.run().register(&function("worker")).register(&vpc().named("network")).finish().succeeds();
    assert_eq!(stack.cloud.count("getcalleridentity"), 1);
}

#[test]
fn import_with_other_credentials_spares_the_resource_only_in_its_own_account() {
    for (account, writes) in [(ACCOUNT, &[][..]), (OTHER_ACCOUNT, &["delete deploy"])] {
        let mut stack = Stack::deployed(&role("deploy"));
        stack.cloud.create_namesake("deploy", OTHER_ACCOUNT);
        stack.upgrade_sdk();
        stack.settings.account = account;
        stack.settings.config = json!({"skipCredentialsValidation": true, "sharedCredentialsFile": "other"});
        let run = stack.run().register(&role("deploy").named("moved").importing("deploy"));
        let run = run.with_settings(|settings| {
            settings.account = ACCOUNT;
            settings.config = json!({"skipCredentialsValidation": true});
        });
        run.finish().succeeds().writes(writes);
    }
}

#[test]
fn restriction_of_the_accounts_turns_the_guard_on_again() {
    let mut stack = Stack::deployed(&function("worker"));
    stack.settings.account = OTHER_ACCOUNT;
    stack.settings.config = json!({"skipCredentialsValidation": true, "allowedAccountIds": [ACCOUNT, OTHER_ACCOUNT]});
    stack.destroy().fails_with(&[MISMATCH]).writes(&[]);
}
