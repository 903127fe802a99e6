//! The rows of the take-back table, and each source of its facts.

use serde_json::json;

use super::driver::{
    ACCOUNT, Fault, Journal, Resource, Stack, alarm, bucket, database, function, log_group, resource, role, table,
};
use super::unreadable::schedule;

const TAKEN_BACK: &str = "is taken back with its data";
const UNPROVEN: &str = "because the provider cannot verify that it is the same resource";
const CHANGED: &str = "because its properties have changed since this stack last read them";

/// Holds data. Its model has a creation time.
fn tracker(name: &str) -> Resource {
    resource("location:Tracker", json!({"trackerName": name}))
}

/// Renames `first` to `second` in a run that fails.
fn failed_rename(named: fn(&str) -> Resource) -> Stack {
    Stack::after_failed_replacement(&named("first"), &named("second"))
}

/// Types that hold data, one for each proof of an explicitly named resource.
const PROVABLE: [fn(&str) -> Resource; 4] = [table, |name| log_group(name), database, tracker];

#[track_caller]
fn assert_taken_back(stack: &mut Stack, first: &Resource) {
    stack.preview(first).succeeds().warns(&["first", TAKEN_BACK]).writes(&[]);
    stack.up(first).succeeds().warns(&["first", TAKEN_BACK]).writes(&["delete second"]);
    assert_eq!(stack.ids(), ["first"]);
}

/// Both the preview and the run fail in Check.
#[track_caller]
fn assert_refused(stack: &mut Stack, first: &Resource, reason: &str) {
    let error = ["first already exists, but cannot be taken back", reason, "`import: first`", "choose another name"];
    stack.preview(first).fails_with(&error);
    stack.up(first).fails_with(&error).writes(&[]);
}

#[track_caller]
fn assert_collides(stack: &mut Stack, first: &Resource) {
    stack.up(first).fails_with(&["the resource already exists"]).never_mentions("taken back").writes(&["create first"]);
}

#[test]
fn original_that_is_gone_is_created_again() {
    let mut stack = failed_rename(table);
    stack.cloud.delete("first");
    stack.up(&table("first")).succeeds().never_mentions("taken back").writes(&["create first", "delete second"]);
    stack.assert_destroys();
}

#[test]
fn original_with_the_same_unique_id_or_creation_time_is_taken_back() {
    for named in PROVABLE {
        let mut stack = failed_rename(named);
        assert_taken_back(&mut stack, &named("first"));
        stack.up(&named("first")).changes_nothing();
        stack.assert_destroys();
    }
}

#[test]
fn full_bucket_with_a_generated_name_is_taken_back() {
    let mut stack = Stack::disposable(&bucket(None));
    let name = stack.first_id();
    stack.cloud.fail_next("delete", Fault::Denied);
    stack.up(&bucket("files")).fails_with(&["the request is denied"]);

    stack.preview(&bucket(None)).succeeds().warns(&[&format!("{name} is taken back")]);
    stack.up(&bucket(None)).succeeds().writes(&["delete files"]);
    assert_eq!(stack.ids(), [&name]);
    assert_eq!(stack.cloud.resources(), [name]);
    stack.up(&bucket(None)).changes_nothing();
}

#[test]
fn original_with_a_generated_id_is_taken_back() {
    let secret = |name: &str| resource("secretsmanager:Secret", json!({"name": name}));
    let mut stack = failed_rename(secret);
    let original = stack.first_id();
    stack.up(&secret("first")).succeeds().warns(&[&original, TAKEN_BACK]);
    assert_eq!(stack.cloud.resources(), [original]);
}

#[test]
fn retained_role_is_taken_back_by_its_id_and_gets_the_inputs() {
    let described = |name, text: &str| role(name).with("description", json!(text)).retained();
    let mut stack = Stack::deployed(&described("first", "one"));
    stack.up(&described("second", "one")).succeeds();
    stack.up(&described("first", "two")).succeeds().warns(&["first is taken back"]).writes(&["update first"]);
    assert_eq!(stack.cloud.model("first")["Description"], "two");
}

#[test]
fn original_whose_update_fails_still_becomes_the_current_entry() {
    let mut stack = failed_rename(table);
    let protected = table("first").with("deletionProtectionEnabled", json!(true));
    stack.cloud.fail_next("update", Fault::Denied);
    let outcome = stack.run().continue_on_error().register(&protected).finish();
    outcome.fails_with(&["the request is denied"]).writes(&["update first"]);
    assert_eq!(stack.current().id, "first");

    stack.up(&protected).succeeds().writes(&["update first", "delete second"]);
}

#[test]
fn function_is_taken_back_by_the_time_of_its_last_change() {
    let mut stack = failed_rename(function);
    assert_taken_back(&mut stack, &function("first"));
    stack.assert_destroys();
}

#[test]
fn changed_original_without_data_is_not_taken_back() {
    // A role is proven, and has shared lists beside the changed property.
    for named in [function, role] {
        let mut stack = failed_rename(named);
        stack.cloud.change("first", json!({"Description": "edited"}));
        assert_collides(&mut stack, &named("first"));
    }
}

#[test]
fn unreadable_original_without_data_is_not_taken_back() {
    let mut stack = failed_rename(function);
    stack.cloud.deny("first");
    assert_collides(&mut stack, &function("first"));
}

#[test]
fn unproven_original_without_data_is_not_taken_back() {
    let mut stack = failed_rename(role);
    stack.cloud.create_namesake("first", ACCOUNT);
    assert_collides(&mut stack, &role("first"));

    let mut stack = Stack::deployed(&role("first"));
    stack.current().outputs.remove("roleId").unwrap();
    stack.up_until_deletions(&role("second")).succeeds();
    assert_collides(&mut stack, &role("first"));
}

#[test]
fn plain_revert_of_an_unprovable_original_advises_the_refresh_that_takes_it_back() {
    let types: [fn(&str) -> Resource; 5] = [
        alarm,
        |name| resource("ecs:Cluster", json!({"clusterName": name})),
        |name| resource("ecs:Service", json!({"serviceName": name, "cluster": "shop"})),
        |name| resource("cloudwatch:Alarm", json!({"alarmName": name})),
        schedule,
    ];
    for named in types {
        let mut stack = failed_rename(named);
        let original = stack.first_id();
        stack.up(&named("first")).fails_with(&[
            "next step: if an earlier run failed after replacing this resource, run:\n    pulumi up --refresh --stack dev\n",
        ]);
        stack.run().refresh().register(&named("first")).finish().succeeds();
        assert_eq!(stack.cloud.resources(), [original]);
    }
}

#[test]
fn original_without_data_is_not_taken_back_without_a_claim() {
    let mut stack = failed_rename(function);
    stack.settings.journal = Journal::Off;
    stack.settings.is_temporary_folder_writable = false;
    assert_collides(&mut stack, &function("first"));
}

#[test]
fn unreadable_original_is_refused_until_a_read_succeeds() {
    let mut stack = failed_rename(table);
    stack.cloud.deny("first");
    assert_refused(&mut stack, &table("first"), "because reading it from AWS failed (a retry may help)");
    stack.cloud.allow("first");
    assert_taken_back(&mut stack, &table("first"));
}

#[test]
fn original_with_an_added_changed_or_removed_property_is_refused() {
    for change in
        [json!({"TableClass": "STANDARD"}), json!({"BillingMode": "PROVISIONED"}), json!({"BillingMode": null})]
    {
        let mut stack = failed_rename(table);
        stack.cloud.change("first", change);
        assert_refused(&mut stack, &table("first"), CHANGED);
    }
}

#[test]
fn retained_table_that_another_stack_has_changed_is_refused() {
    let mut stack = Stack::disposable(&table("first").retained());
    stack.up(&table("second").retained()).succeeds();
    stack.cloud.change("first", json!({"DeletionProtectionEnabled": true}));
    assert_refused(&mut stack, &table("first").retained().with("deletionProtectionEnabled", json!(false)), CHANGED);
}

#[test]
fn tags_shared_lists_ignored_inputs_and_outputs_are_no_change() {
    let policy = "arn:aws:iam::aws:policy/ReadOnlyAccess";
    let ignoring: fn(&str) -> Resource = |name| table(name).ignoring("tableClass");
    for (named, change) in [
        (ignoring, json!({"TableClass": "STANDARD"})),
        (table, json!({"Tags": [{"Key": "team", "Value": "shop"}]})),
        (table, json!({"StreamArn": "stream"})),
        (role, json!({"ManagedPolicyArns": [policy]})),
    ] {
        let mut stack = failed_rename(named);
        stack.cloud.change("first", change);
        assert_taken_back(&mut stack, &named("first"));
    }
}

#[test]
fn original_is_refused_if_no_folder_can_hold_the_claim() {
    for journal in [Journal::Off, Journal::Unwritable] {
        let mut stack = Stack::disposable(&table("first"));
        stack.upgrade_sdk();
        stack.up_until_deletions(&table("second")).succeeds();
        stack.settings.journal = journal;
        stack.settings.is_temporary_folder_writable = false;
        assert_refused(&mut stack, &table("first"), "(PULUMI_AWS_NATIVE_JOURNAL) nor the temporary folder is writable");
    }
}

#[test]
fn namesake_with_another_unique_id_or_creation_time_is_refused() {
    for named in PROVABLE {
        let mut stack = failed_rename(named);
        stack.cloud.create_namesake("first", ACCOUNT);
        assert_refused(&mut stack, &named("first"), UNPROVEN);
    }
}

#[test]
fn generated_name_does_not_outweigh_another_creation_time() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app"));
    stack.cloud.create_namesake(&stack.first_id(), ACCOUNT);
    stack.up(&log_group(None)).plans(&["same"]).fails_with(&["was not deleted"]).writes(&[]);
}

#[test]
fn original_whose_unique_id_was_not_recorded_or_cannot_be_read_is_refused() {
    let mut stack = Stack::disposable(&table("first"));
    stack.cloud.deny("describetable");
    stack.up_until_deletions(&table("second")).succeeds();
    stack.cloud.allow("describetable");
    assert_refused(&mut stack, &table("first"), UNPROVEN);

    let mut stack = failed_rename(table);
    stack.cloud.deny("describetable");
    assert_refused(&mut stack, &table("first"), UNPROVEN);
}

#[test]
fn unprovable_original_with_data_is_refused_and_the_advised_import_keeps_it() {
    let mut stack = failed_rename(|name| bucket(name));
    assert_refused(&mut stack, &bucket("first"), UNPROVEN);
    stack.up(&bucket("first").importing("first")).succeeds().writes(&["delete second"]);
}

#[test]
fn explicit_name_that_looks_generated_is_no_proof() {
    let mut stack = Stack::after_failed_replacement(&bucket(None), &bucket("files"));
    let name = stack.first_id();
    stack.up(&bucket(name.as_str())).fails_with(&[UNPROVEN]).writes(&[]);
}

#[test]
fn changed_instance_of_a_cluster_counts_as_an_original_without_data() {
    let reader = |name: &str| database(name).with("dbClusterIdentifier", json!("orders"));
    let mut stack = failed_rename(reader);
    stack.cloud.change("first", json!({"DBInstanceClass": "db.r7g.large"}));
    assert_collides(&mut stack, &reader("first"));
}
