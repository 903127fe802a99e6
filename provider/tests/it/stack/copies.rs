//! An entry that a stack of another name has recorded, as after a copy, a rename or a `state move`.

use serde_json::json;

use super::driver::{Fault, OTHER_REGION, REGION, Resource, Stack, log_group, resource, role, table, vpc};

const REFUSED: &str = "was not deleted, because a stack or project of another name deployed it in eu-west-1";
const LEFT: &str = "leaves the state but stays in eu-west-1";

fn foreign(resource: &Resource) -> Stack {
    let mut stack = Stack::new();
    stack.run().register(&role("deploy").named("role")).register(resource).finish().succeeds();
    stack.state[1].outputs.insert("__stack".to_owned(), "0123456789abcdef".into());
    stack.settings.region = OTHER_REGION;
    stack
}

fn up(stack: &mut Stack, resource: &Resource) -> super::driver::Outcome {
    stack.run().register(&role("deploy").named("role")).register(resource).finish()
}

#[test]
fn move_finishes_and_leaves_the_old_resource() {
    for resource in [table("orders"), log_group(None)] {
        for is_halfway in [false, true] {
            let mut stack = foreign(&resource);
            let old = stack.state[1].id.clone();
            if is_halfway {
                stack.up_until_deletions(&resource.clone().forced()).succeeds();
            }
            let last = if is_halfway { resource.clone() } else { resource.clone().forced() };
            up(&mut stack, &last).succeeds().warns(&[&format!("{old} {LEFT}"), "delete the old resource"]);
            up(&mut stack, &resource).changes_nothing().never_mentions("eu-west-1");

            stack.destroy().succeeds();
            assert_eq!(stack.cloud.resources(), [old]);
        }
    }
}

#[test]
fn removal_and_destroy_still_fail() {
    let mut stack = foreign(&table("orders"));
    stack.up(&role("deploy").named("role")).fails_with(&[REFUSED]).writes(&[]);
    stack.destroy().fails_with(&[REFUSED]).never_mentions(LEFT).never_mentions("stack rename");
    assert_eq!(stack.ids(), ["orders"]);

    let mut stack = foreign(&table("orders"));
    stack.up_until_deletions(&table("orders").forced()).succeeds();
    stack.destroy().fails_with(&[REFUSED]);
    assert_eq!((stack.ids(), stack.cloud.resources()), (vec!["orders"], vec!["orders".to_owned()]));
}

#[test]
fn old_entry_stays_while_its_replacement_is_unfinished() {
    let mut stack = foreign(&table("orders"));
    stack.cloud.fail_next("create", Fault::Halfway);
    let run = stack.run().continue_on_error().register(&role("deploy").named("role"));
    run.register(&table("orders").forced()).finish().fails_with(&["was not deleted"]).never_mentions(LEFT);
    assert_eq!(stack.ids(), ["deploy", "orders", "orders"]);
}

#[test]
fn move_of_an_own_resource_still_deletes_the_old_one() {
    let tagged = table("orders").with("tags", json!([{"key": "team", "value": "shop"}]));
    let mut stack = Stack::disposable(&tagged);
    stack.settings.region = OTHER_REGION;
    stack.up(&tagged.forced()).succeeds().never_mentions(LEFT).writes(&["create orders in eu-west-2", "delete orders"]);
}

#[test]
fn destroy_of_a_copy_in_the_same_region_needs_consent_for_data() {
    let user = resource("iam:User", json!({"userName": "ann"}));
    for (original, holds_data) in [(table("orders"), true), (log_group("app"), true), (user, true), (vpc(), false)] {
        let mut stack = Stack::deployed(&original);
        stack.state[0].urn = original.urn().replace(":dev::", ":copy::");
        let outcome = stack.destroy();
        if holds_data {
            outcome.fails_with(&["A stack or project of another name deployed it", "state delete --all"]).writes(&[]);
            stack.consent(&outcome);
        }
        stack.assert_destroys();
    }
}

#[test]
fn renamed_stack_removes_an_identity_without_consent_but_no_store() {
    let user = resource("iam:User", json!({"userName": "ann"}));
    for (removed, is_store) in [(log_group("app"), false), (user, false), (table("orders"), true)] {
        let mut stack = foreign(&removed);
        stack.settings.region = REGION;
        let outcome = stack.up(&role("deploy").named("role"));
        if is_store {
            outcome.fails_with(&["another name deployed it", "restore its declaration"]).never_mentions("--all");
            stack.consent(&outcome);
            stack.up(&role("deploy").named("role")).succeeds();
        } else {
            outcome.succeeds();
        }
        assert_eq!(stack.cloud.resources(), ["deploy"]);
    }
}
