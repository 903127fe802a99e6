//! The replacements that record an original, and the calls that apply the take-back table to it.

use serde_json::json;
use value::Value;

use super::driver::{Fault, OTHER_REGION, REGION, Stack, bucket, function, log_group, resource, role, table};

const TAKEN_BACK: &str = "taken back";

/// Sets a field of the current entry's latest original.
fn edit_original(stack: &mut Stack, field: &str, value: Value) {
    let originals = stack.current().outputs.get_mut("__previous").unwrap();
    let mut original = originals.unsecret().as_array().unwrap()[0].as_object().unwrap().clone();
    original.insert(field.to_owned(), value);
    *originals = Value::secret(Value::from_iter([Value::Object(original)]));
}

#[test]
fn revert_of_a_failed_revert_takes_the_replacement_back() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app"));
    stack.up_until_deletions(&log_group(None)).succeeds().warns(&["this revert deletes app"]);
    stack.up(&log_group("app")).succeeds().warns(&["app is taken back"]);
    assert_eq!(stack.cloud.resources(), ["app"]);
}

#[test]
fn entry_keeps_its_last_three_originals() {
    let mut stack = Stack::disposable(&table("table1"));
    for name in ["table2", "table3", "table4", "table5"] {
        stack.up_until_deletions(&table(name)).succeeds();
    }
    stack.preview(&table("table1")).succeeds().never_mentions(TAKEN_BACK);
    stack.preview(&table("table2")).succeeds().warns(&["table2 is taken back"]);
}

#[test]
fn original_is_forgotten_after_30_days() {
    for (days, is_taken_back) in [(29.0, true), (31.0, false)] {
        let mut stack = Stack::after_failed_replacement(&table("orders"), &table("orders-v2"));
        let now = stack.current().outputs.get("__created").unwrap().as_number().unwrap() / 1000.0;
        edit_original(&mut stack, "at", Value::Number(now - days * 86_400.0));
        stack.up(&table("orders")).writes(if is_taken_back { &["delete orders-v2"] } else { &["create orders"] });
    }
}

#[test]
fn latest_original_that_still_exists_is_taken_back() {
    for is_latest_gone in [false, true] {
        // Both names have the form of a generated one, so both originals fit a program without a name.
        let mut stack = Stack::after_failed_replacement(&log_group("main-0000001"), &log_group("main-0000002"));
        stack.up_until_deletions(&log_group("app")).succeeds();
        if is_latest_gone {
            stack.cloud.delete("main-0000002");
        }
        stack.up(&log_group(None)).succeeds();
        assert_eq!(stack.cloud.resources(), [if is_latest_gone { "main-0000001" } else { "main-0000002" }]);
    }
}

#[test]
fn original_with_other_create_only_values_is_not_taken_back() {
    let mut stack = Stack::after_failed_replacement(&table("first"), &table("second"));
    let outcome = stack.up(&table("third"));
    outcome.succeeds().never_mentions(TAKEN_BACK).writes(&["create third", "delete second", "delete first"]);
}

#[test]
fn rollback_of_a_task_definition_creates_a_new_one() {
    let task = |image: &str| {
        let containers = json!([{"name": "web", "image": image, "memory": 128}]);
        resource("ecs:TaskDefinition", json!({"family": "web", "containerDefinitions": containers}))
    };
    let mut stack = Stack::after_failed_replacement(&task("web:1"), &task("web:2"));
    let earlier = stack.cloud.resources();
    stack.up(&task("web:1")).succeeds();
    assert!(matches!(&stack.cloud.resources()[..], [id] if !earlier.contains(id)));
}

#[test]
fn name_that_is_omitted_after_a_finished_replacement_replaces_nothing() {
    let mut stack = Stack::disposable(&bucket(None));
    stack.up(&bucket("files")).succeeds();
    stack.up(&bucket(None)).changes_nothing();
}

#[test]
fn revert_to_a_value_that_the_replacement_has_by_default_takes_the_original_back() {
    let explicit = resource("efs:FileSystem", json!({"performanceMode": "generalPurpose"}));
    let mut stack = Stack::after_failed_replacement(&explicit, &resource("efs:FileSystem", json!({})));
    let original = stack.first_id();
    stack.up(&explicit).succeeds().warns(&["this revert deletes"]).never_mentions("undo the change");
    assert_eq!(stack.cloud.resources(), [original]);
}

#[test]
fn original_that_fitted_the_inputs_of_its_replacement_is_no_sign_of_a_revert() {
    let group = log_group(None).retained();
    let mut stack = Stack::disposable(&group);
    stack.run().probe(&group, "logGroupName").register(&group).finish().succeeds();
    assert_eq!(stack.cloud.resources().len(), 2);
    stack.up(&group).changes_nothing();
}

#[test]
fn forced_replacement_records_no_original() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app").forced());
    let deletion = format!("delete {}", stack.first_id());
    stack.up(&log_group(None)).succeeds().writes(&[&deletion]);
}

#[test]
fn forced_replacement_takes_no_original_back() {
    let mut stack = Stack::after_failed_replacement(&table("orders"), &table("orders-v2"));
    stack.up(&table("orders").forced()).fails_with(&["already exists"]).writes(&["create orders"]);
}

#[test]
fn replacement_by_replace_on_changes_records_no_original() {
    let retention = |days: u8| log_group(None).with("retentionInDays", json!(days)).replaced_on_changes();
    let mut stack = Stack::after_failed_replacement(&retention(1), &retention(3));
    assert!(!stack.current().outputs.contains_key("__previous"));
    let earlier = stack.cloud.resources();
    stack.up(&retention(1)).succeeds().never_mentions(TAKEN_BACK);
    assert!(matches!(&stack.cloud.resources()[..], [id] if !earlier.contains(id)));
}

#[test]
fn refresh_that_drops_the_replacement_passes_its_originals_to_the_same_run() {
    let mut stack = Stack::after_failed_replacement(&table("orders"), &table("orders-v2"));
    stack.cloud.delete("orders-v2");
    let outcome = stack.run().refresh().register(&table("orders")).finish();
    outcome.succeeds().plans(&["create"]).warns(&["orders is taken back"]).writes(&[]);
    assert_eq!(stack.ids(), ["orders"]);
}

#[test]
fn refresh_on_its_own_that_drops_the_replacement_names_the_import() {
    let mut stack = Stack::after_failed_replacement(&table("orders"), &table("orders-v2"));
    stack.cloud.delete("orders-v2");
    stack.refresh().succeeds().warns(&["`import: orders`"]);
    stack.up(&table("orders")).fails_with(&["already exists"]).writes(&["create orders"]);
}

#[test]
fn refresh_takes_nothing_back_and_keeps_the_originals() {
    let mut stack = Stack::after_failed_replacement(&log_group(None), &log_group("app"));
    stack.refresh().changes_nothing().never_mentions("revert");
    stack.up(&log_group(None)).succeeds().warns(&["is taken back"]).writes(&["delete app"]);
}

#[test]
fn entry_of_a_failed_replacement_that_deleted_first_is_replaced_by_the_next_run() {
    let deploy = role("deploy");
    let mut stack = Stack::deployed(&deploy);
    stack.cloud.fail_next("create", Fault::Denied);
    let moved = deploy.clone().with("path", json!("/team/"));
    stack.up(&moved).fails_with(&["the request is denied"]).writes(&["delete deploy", "create deploy"]);
    stack.run().refresh().register(&deploy).finish().succeeds().never_mentions(TAKEN_BACK).writes(&["create deploy"]);
}

/// Release 1.85.1001 moved a resource with a planned replacement, and so recorded an original in another region.
#[test]
fn original_of_an_earlier_move_is_taken_back_only_in_its_region() {
    for named in [table, function] {
        for (region, step, kept) in [
            (REGION, "replace", "app"),
            (OTHER_REGION, "same", "app in eu-west-2"),
            ("eu-west-3", "same", "app in eu-west-2"),
        ] {
            let mut stack = Stack::after_failed_replacement(&named("app"), &named("app-v2"));
            let originals = stack.current().outputs.remove("__previous").unwrap();
            stack.settings.region = OTHER_REGION;
            stack.up_until_deletions(&named("app").forced()).succeeds();
            stack.current().outputs.insert("__previous".to_owned(), originals);

            stack.settings.region = region;
            stack.up(&named("app")).succeeds().plans(&[step]);
            assert_eq!(stack.cloud.resources(), [kept], "{region}");
        }
    }
}
