//! Which losses need a consent, by the setting, the class of the type and the call that announces them.

use serde_json::json;

use super::driver::{
    ACCOUNT, Fault, OTHER_ACCOUNT, Resource, Stack, database, function, log_group, resource, role, table,
};

const LOSES_DATA: &str = "and lose its data";
const LOSES_CONTENT: &str = "and lose what it holds";

fn machine(image: &str) -> Resource {
    resource("ec2:Instance", json!({"imageId": image}))
}

/// Keeps a run from looking like a destroy.
fn bystander() -> Resource {
    role("app").named("app")
}

fn with_bystander(resource: &Resource) -> Stack {
    let mut stack = Stack::new();
    stack.run().register(&bystander()).register(resource).finish().succeeds();
    stack
}

#[test]
fn replacement_of_a_store_fails_in_the_preview_until_the_user_consents() {
    let mut stack = Stack::deployed(&table("orders"));
    let refused = stack.preview(&table("orders-v2"));
    refused.fails_with(&[
        "a change of tableName would replace AWS::DynamoDB::Table orders and lose its data.\n",
        "undo the change. If AWS already has the new value, deploy with `--refresh`",
        "an earlier run deployed `retainOnDelete`",
        "'orders@",
        "--stack dev\n",
        "`protectData: false`",
    ]);
    stack.up(&table("orders-v2")).fails_with(&[LOSES_DATA]).writes(&[]);
    stack.up(&table("orders")).changes_nothing();

    stack.consent(&refused);
    stack.up(&table("orders-v2")).succeeds().writes(&["create orders-v2", "delete orders"]);
}

#[test]
fn class_and_setting_decide_on_a_replacement_a_removal_and_a_destroy() {
    let classes = [
        (table("old"), table("new"), [true, true, false]),
        (log_group("old"), log_group("new"), [true, false, false]),
        (machine("ami-1"), machine("ami-2"), [false; 3]),
    ];
    let stateless = (function("old"), function("new"), [false; 3]);
    for (index, (old, new, by_default)) in classes.into_iter().chain([stateless]).enumerate() {
        for (setting, expected) in [(None, by_default), (Some(true), [index < 3; 3]), (Some(false), [false; 3])] {
            for (loss, is_refused) in expected.into_iter().enumerate() {
                let mut stack = with_bystander(&old);
                let id = stack.ids()[1].to_owned();
                stack.settings.config = json!({"protectData": setting});
                let outcome = match loss {
                    0 => stack.run().register(&bystander()).register(&new).finish(),
                    1 => stack.run().register(&bystander()).finish(),
                    _ => stack.destroy(),
                };
                match is_refused {
                    true => outcome.fails_with(&[if index == 1 { LOSES_CONTENT } else { LOSES_DATA }]),
                    false => outcome.succeeds(),
                };
                assert_eq!(stack.cloud.resources().contains(&id), is_refused, "{index} {setting:?} {loss}");
            }
        }
    }
}

#[test]
fn new_logical_name_keeps_the_store_in_every_retry() {
    let unnamed = table("").with("tableName", json!(null));
    let mut stack = Stack::deployed(&unnamed);
    let original = stack.first_id();
    for _ in 0..2 {
        stack.up(&unnamed.clone().named("renamed")).fails_with(&[
            &format!("this run would delete AWS::DynamoDB::Table {original} {LOSES_DATA}"),
            "other removals may not have happened",
            "restore its declaration and deploy. If you meant to rename it",
            "--stack dev\n",
        ]);
    }

    let refused = stack.up(&unnamed);
    stack.consent(&refused);
    stack.up(&unnamed).succeeds();
    stack.up(&unnamed.named("renamed").formerly("main")).changes_nothing();
    assert_eq!(stack.cloud.resources(), [original]);
}

#[test]
fn forced_replacement_keeps_the_original_and_names_its_import() {
    for upgrades_sdk in [false, true] {
        let mut stack = Stack::deployed(&table("orders"));
        if upgrades_sdk {
            stack.upgrade_sdk();
        }
        let refused = stack.up(&table("orders-v2").forced());
        refused
            .fails_with(&[LOSES_DATA, "omit any `--replace`", "`import: orders`", "--stack dev\n"])
            .writes(&["create orders-v2"]);
        stack.up(&table("orders-v2")).fails_with(&[LOSES_DATA, "`import: orders`"]).writes(&[]);

        let refused = stack.up(&table("orders").importing("orders"));
        refused.fails_with(&["would delete AWS::DynamoDB::Table orders-v2"]).writes(&[]);
        stack.consent(&refused);
        stack.up(&table("orders")).succeeds().writes(&["delete orders-v2"]);
    }
}

#[test]
fn forced_replacement_that_deletes_first_stops_at_that_delete() {
    let mut stack = Stack::deployed(&table("orders"));
    let forced = table("orders").forced().deleted_first();
    let refused = stack.up(&forced);
    refused.fails_with(&[LOSES_DATA, "deploy without the flag"]).writes(&[]);
    stack.consent(&refused);
    stack.up(&forced).succeeds().writes(&["delete orders", "create orders"]);
    stack.up(&forced).fails_with(&[LOSES_DATA]).writes(&[]);
}

#[test]
fn provider_of_another_account_learns_that_the_run_is_an_up() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.upgrade_sdk();
    stack.settings.account = OTHER_ACCOUNT;
    let run = stack.run().register(&bystander());
    run.with_settings(|settings| settings.account = ACCOUNT).finish().fails_with(&[LOSES_DATA]);
    assert!(stack.cloud.resources().contains(&"orders".to_owned()));
}

#[test]
fn destroy_needs_no_consent_even_after_its_refresh() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.run().refresh().finish().succeeds().writes(&["delete orders"]);
}

#[test]
fn resource_that_asks_for_a_final_snapshot_needs_consent_even_for_a_destroy() {
    const NO_SNAPSHOT: &str = "No snapshot is taken, because Cloud Control ignores finalSnapshotName; take a snapshot";
    let plain = resource("elasticache:ServerlessCache", json!({"serverlessCacheName": "cache", "engine": "valkey"}));
    let cache = plain.clone().with("finalSnapshotName", json!("last"));
    let mut stack = with_bystander(&cache);
    stack.run().register(&bystander()).finish().fails_with(&[NO_SNAPSHOT, "restore its declaration"]);
    let renamed = cache.clone().with("serverlessCacheName", json!("other"));
    stack.preview(&renamed).fails_with(&["would replace", NO_SNAPSHOT]);
    stack.preview(&cache.clone().triggered()).fails_with(&["would replace", NO_SNAPSHOT]);

    let refused = stack.destroy();
    refused.fails_with(&[LOSES_DATA, NO_SNAPSHOT, "deploy the resource option `retainOnDelete` first"]);
    refused.never_mentions("restore its declaration").never_mentions("check-plan");
    stack.consent(&refused);
    stack.assert_destroys();

    Stack::disposable(&cache).assert_destroys();
    Stack::deployed(&plain).assert_destroys();
    Stack::deployed(&database("main").with("deleteAutomatedBackups", json!(false))).assert_destroys();
    Stack::deployed(&resource("kms:Key", json!({"pendingWindowInDays": 7}))).assert_destroys();
}

#[test]
fn refusal_tells_an_original_from_its_empty_copy_by_their_times() {
    let unnamed = table("").with("tableName", json!(null));
    let mut stack = Stack::deployed(&unnamed);
    stack.state[0].outputs.insert("__since".to_owned(), 1_700_000_000_500.0.into());
    let original = "It entered the stack at 2023-11-14T22:13:20Z.";
    stack.refresh().succeeds().reports_drift(&[]);
    stack.up(&unnamed.clone().named("renamed")).fails_with(&[original, "an alias no longer helps"]);
    stack.up(&unnamed).fails_with(&["entered the stack at 20"]).never_mentions(original);
    stack.preview(&table("orders")).fails_with(&["would replace", original]);

    Stack::deployed(&table("orders")).preview(&table("orders-v2")).fails_with(&["entered the stack at 20"]);

    // The Go provider records no time.
    stack.state[0].outputs.remove("__since");
    stack.preview(&table("orders")).fails_with(&[LOSES_DATA]).never_mentions("entered the stack");
}

#[test]
fn loss_with_a_consent_gets_no_caution() {
    const CAUTION: &str = "caution: a replacement deletes";
    Stack::disposable(&table("orders")).preview(&table("orders-v2")).warns(&[CAUTION]);

    let mut stack = Stack::deployed(&table("orders"));
    let refused = stack.preview(&table("orders-v2"));
    stack.consent(&refused);
    stack.up_until_deletions(&table("orders-v2")).succeeds().never_mentions(CAUTION);
    let refused = stack.preview(&table("orders"));
    stack.consent(&refused);
    stack.up(&table("orders")).succeeds().never_mentions("first copy any data");
}

#[test]
fn replace_on_changes_is_refused_in_the_second_check() {
    let mut stack = Stack::deployed(&table("orders").with("tableName", json!(null)));
    let tagged = table("").with("tableName", json!(null)).with("tags", json!([{"key": "build", "value": "2"}]));
    let refused = stack.preview(&tagged.clone().replaced_on_changes());
    refused.fails_with(&["a change of tags, the option `replaceOnChanges` would replace", "`tags` in `ignoreChanges`"]);
    stack.preview(&tagged).succeeds().plans(&["update"]);

    stack.consent(&refused);
    stack.up(&tagged.replaced_on_changes()).succeeds().plans(&["replace"]);
    assert_eq!(stack.cloud.resources().len(), 1);
}

#[test]
fn probe_of_a_store_stops_a_replacement_that_deletes_first() {
    let database = database("main").with("dbSubnetGroupName", json!("private"));
    let mut stack = Stack::deployed(&database);
    let refused = stack.run().probe(&database, "dbSubnetGroupName").stop();
    refused.fails_with(&["a change of dbSubnetGroupName would replace", LOSES_DATA, "--stack dev\n"]).writes(&[]);
    stack.consent(&refused);
    let outcome = stack.run().probe(&database, "dbSubnetGroupName").register(&database).finish();
    outcome.succeeds().writes(&["delete main", "create main"]);
}

#[test]
fn unknown_value_only_warns_and_the_deployment_decides() {
    for setting in [None, Some(true)] {
        let keyed = |key: &str| database("main").with("kmsKeyId", json!(key));
        let dependent = log_group("audit").named("audit");
        let mut stack = Stack::new();
        stack.settings.config = json!({"protectData": setting});
        stack.run().register(&keyed("key-1")).register(&dependent).finish().succeeds();

        let edited = keyed("$unknown").with("backupRetentionPeriod", json!(7));
        stack.preview(&edited).succeeds().warns(&["only if kmsKeyId changes"]);
        stack.preview_with(|run| run.register(&edited).probe(&dependent, "logGroupName")).succeeds();
        stack.preview(&keyed("$unknown").with("masterUsername", json!("other"))).fails_with(&[LOSES_DATA]);

        stack.up_until_deletions(&keyed("key-2")).fails_with(&[LOSES_DATA]).writes(&[]);
        stack.up_until_deletions(&keyed("key-1")).changes_nothing();
    }
}

#[test]
fn resource_whose_create_failed_needs_no_consent() {
    for setting in [None, Some(true)] {
        let mut stack = Stack::new();
        stack.settings.config = json!({"protectData": setting});
        stack.cloud.fail_next("create", Fault::Halfway);
        stack.up(&table("mistyped")).fails_with(&["denied"]);
        stack.up(&table("orders")).succeeds().writes(&["create orders", "delete mistyped"]);

        stack.cloud.fail_next("update", Fault::Halfway);
        stack.up(&table("orders").with("tableClass", json!("STANDARD"))).fails_with(&["denied"]);
        stack.up(&table("orders-v2")).fails_with(&[LOSES_DATA]).writes(&[]);
    }
}

#[test]
fn resource_that_is_gone_needs_no_consent_unless_the_read_fails() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.cloud.delete("orders");
    stack.cloud.deny("orders");
    stack.up(&table("orders-v2")).fails_with(&[LOSES_DATA]);
    stack.cloud.allow("orders");
    stack.up(&table("orders-v2")).succeeds().warns(&["orders no longer exists"]).writes(&["create orders-v2"]);
    assert_eq!(stack.ids(), ["orders-v2"]);
}

#[test]
fn instance_of_a_cluster_holds_no_data() {
    let member = |name: &str| database(name).with("dbClusterIdentifier", json!("cluster"));
    let mut stack = Stack::deployed(&member("one"));
    stack.up(&member("two")).succeeds().writes(&["create two", "delete one"]);
    stack.up(&member("three").triggered()).succeeds().writes(&["create three", "delete two"]);
}

#[test]
fn import_that_the_same_run_would_replace_gets_no_consent() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.state.clear();
    let refused = stack.preview(&table("other").importing("orders"));
    refused.fails_with(&[LOSES_DATA, "import it with the values"]).never_mentions("allowDataLossOnce");
}

#[test]
fn caller_without_a_stack_is_not_guarded_by_default() {
    let mut stack = Stack::new();
    stack.settings.provider = "script".to_owned();
    stack.up(&table("orders")).succeeds();
    stack.up(&table("orders-v2")).succeeds().writes(&["create orders-v2", "delete orders"]);
}

#[test]
fn preview_with_a_new_provider_resource_is_guarded() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.settings.provider = value::Unknown::String.sentinel().to_owned();
    stack.preview(&table("orders-v2")).fails_with(&[LOSES_DATA]);
}
