//! Under `--continue-on-error`, a failed or skipped step deletes nothing of its own resource.
//!
//! The program uses the published Python SDK, because the YAML host ends a failed run before its deletions.

use serde_json::json;
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::harness::service::published_sdk_python;

use super::{FUNCTION, Stack, TABLE, assert_contains};
use crate::slow::printed_code::installed_as_published;

#[test]
fn denied_import_of_the_original_deletes_neither_table() {
    let stack = after_failed_rename();
    stack.deny("read", TABLE);
    assert_keeps_both_then_finishes(&stack, "orders", &["--import-id=orders"]);
    assert_eq!(stack.requests("CREATE", "orders"), 1);
}

#[test]
fn skipped_revert_keeps_the_original() {
    let stack = after_failed_rename();
    stack.deny("update", "AWS::KMS::Key");
    assert_keeps_both_then_finishes(&stack, "orders", &["--key-description=edited"]);
    assert_eq!(stack.requests("CREATE", "orders"), 1);
}

#[test]
fn failed_repair_keeps_the_table_in_use() {
    let stack = deployed();
    let when = json!({"operation": "create", "type": TABLE, "times": 1});
    let then = json!({"fail": {"code": "NotStabilized", "left": "everything"}});
    stack.cloud.rule(&json!({"when": when, "then": then})).unwrap();
    up(&stack, &["orders-v2"], false);

    stack.deny("update", TABLE);
    assert_keeps_both_then_finishes(&stack, "orders-v2", &["--table-class=STANDARD_INFREQUENT_ACCESS"]);
}

fn deployed() -> Stack {
    let cloud = Cloud::start().unwrap();
    let stack = Stack { sandbox: installed_as_published("name: python\nruntime: python\n", &cloud), cloud };
    stack.allow_losses();
    up(&stack, &["orders"], true);
    stack
}

fn after_failed_rename() -> Stack {
    let stack = deployed();
    stack.deny("update", FUNCTION);
    up(&stack, &["orders-v2"], false);
    stack
}

/// Runs one program twice with the flag. The injected fault fails only the first run.
#[track_caller]
fn assert_keeps_both_then_finishes(stack: &Stack, table: &str, options: &[&str]) {
    let arguments = [&[table, "--continue-on-error"], options].concat();
    let output = up(stack, &arguments, false);
    assert_eq!(stack.ids(TABLE), ["orders", "orders-v2"], "{output}");
    assert_contains(&output, &["was not deleted: the create, update or import of this resource failed"]);

    let output = up(stack, &arguments, true);
    assert_eq!(stack.ids(TABLE), [table], "{output}");
    assert_eq!(stack.model(FUNCTION)["Environment"]["Variables"]["TABLE"], table);
}

#[track_caller]
fn up(stack: &Stack, arguments: &[&str], succeeds: bool) -> String {
    let program = repository().join("tests/programs/python/orders.py");
    let output = stack.sandbox.process(&published_sdk_python()).unwrap().arg(program).args(arguments).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.success(), succeeds, "{text}");
    text
}
