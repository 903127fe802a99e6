//! A Delete spares what another entry of the state has imported, and an object stays its resource's own.

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;

use super::{Stack, TABLE, assert_contains, resource, table, urn, with_options};

const OTHER_VERSION: &str = "1.85.1000";

fn object(options: Json) -> Json {
    let properties = json!({"bucket": "site", "key": "index.html", "source": {"fn::stringAsset": "hello"}});
    with_options(resource("s3:BucketObject", properties), options)
}

/// A stack whose bucket exists outside it, with the plugin also installed under another version.
fn site(resources: &Json) -> Stack {
    let stack = Stack::new();
    stack.cloud.create_resource("eu-west-1", "AWS::S3::Bucket", &json!({"BucketName": "site"})).unwrap();
    stack.sandbox.add_plugin(OTHER_VERSION, &built("pulumi-resource-aws-native").unwrap()).unwrap();
    stack.up(resources, &[]);
    stack
}

fn has_object(stack: &Stack) -> bool {
    ureq::get(format!("{}/site/index.html", stack.cloud.url())).call().is_ok()
}

#[test]
fn import_under_a_new_name_is_not_deleted_by_the_old_entry_of_another_provider() {
    let stack = site(&json!({"old": with_options(table("orders"), json!({"version": OTHER_VERSION}))}));
    let error = stack.fail(&json!({"new": table("orders")}), &[]);
    assert!(error.find("`aliases`").unwrap() < error.find("pulumi import").unwrap(), "{error}");
    let output = stack.up(&json!({"new": with_options(table("orders"), json!({"import": "orders"}))}), &[]);
    assert_contains(&output, &["orders was not deleted"]);
    assert_eq!(stack.ids(TABLE), ["orders"]);
    stack.sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert_eq!(stack.ids(TABLE), [""; 0]);
}

#[test]
fn imported_object_is_not_deleted_by_its_old_entry() {
    let stack = site(&json!({"home": object(json!({}))}));
    let error = stack.fail(&json!({"index": object(json!({}))}), &[]);
    assert!(error.find("`aliases`").unwrap() < error.find("`import: site/index.html`").unwrap(), "{error}");
    stack.up(&json!({"index": object(json!({"import": "site/index.html"}))}), &[]);
    assert!(has_object(&stack));
    stack.up(&json!({}), &[]);
    assert!(!has_object(&stack));
}

#[test]
fn object_can_be_replaced_after_a_rename_and_after_a_new_provider() {
    let stack = site(&json!({"home": object(json!({}))}));
    let replace = ["--replace", &urn("s3:BucketObject", "index")];
    let renamed = json!({"index": object(json!({"aliases": [{"name": "home"}]}))});
    stack.up(&renamed, &[]);
    stack.up(&renamed, &replace);

    // Another machine has seen no state before the Create, unless the run refreshes.
    let upgraded = json!({"index": object(json!({"version": OTHER_VERSION}))});
    stack.up(&upgraded, &[]);
    std::fs::remove_dir_all(stack.sandbox.home().join("aws-native")).unwrap();
    assert_contains(&super::advice::explained(&stack.fail(&upgraded, &replace), "E"), &["add `--refresh`"]);
    stack.up(&upgraded, &[&replace[..], &["--refresh"]].concat());
    assert!(has_object(&stack));
}
