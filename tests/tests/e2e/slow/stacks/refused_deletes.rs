//! AWS refuses the delete at the end of a replacement. The preview announces that, and each step of the error works.

use serde_json::{Value as Json, json};

use super::{BUCKET, FUNCTION, Stack, TABLE, assert_contains, resource, table, used, with_options};

const ANNOUNCED: &str = "would fail only after its dependents have moved to the new resource";

fn bucket(name: &str) -> Json {
    resource("s3:Bucket", json!({"bucketName": name}))
}

fn protected_table(name: &str) -> Json {
    let mut table = table(name);
    table["properties"]["deletionProtectionEnabled"] = json!(true);
    table
}

/// Replaces `old` with `new` in a run that fails, and returns its error.
fn rename(stack: &Stack, new: Json, announcement: &str) -> String {
    assert_contains(&stack.run(&used(new.clone()), &["preview"], true), &[announcement, ANNOUNCED]);
    stack.fail(&used(new), &[])
}

/// Reverts the program to `old`, with the option that the error names for one run.
fn return_to(stack: &Stack, old: &Json, error: &str) {
    assert_contains(error, &["To return to it instead, revert the program and set the resource option `import: "]);
    let id = error.split('`').find_map(|part| part.strip_prefix("import: ")).unwrap();
    stack.up(&used(with_options(old.clone(), json!({"import": id}))), &[]);
    assert_eq!(stack.model(FUNCTION)["Environment"]["Variables"]["ID"], id);
    stack.up(&used(old.clone()), &["--expect-no-changes"]);
}

#[test]
fn full_bucket_is_kept_or_given_up_as_the_error_says() {
    let stack = Stack::disposable(&used(bucket("uploads")));
    let object = format!("{}/uploads/report", stack.cloud.url());
    ureq::put(&object).send("data").unwrap();
    let error = rename(&stack, bucket("files"), "AWS will refuse to delete uploads unless it is empty");
    return_to(&stack, &bucket("uploads"), &error);
    assert_eq!(stack.ids(BUCKET), ["uploads"]);
    assert!(ureq::get(&object).call().is_ok());

    assert_contains(&stack.fail(&used(bucket("files")), &[]), &["empty it, then retry"]);
    ureq::delete(&object).call().unwrap();
    stack.up(&used(bucket("files")), &[]);
    assert_eq!(stack.ids(BUCKET), ["files"]);
}

#[test]
fn protected_table_is_kept_or_given_up_as_the_error_says() {
    let stack = Stack::disposable(&used(protected_table("orders")));
    // Lifting the protection in the same edit applies only to the new table.
    let error =
        rename(&stack, table("sales"), "orders because of the deletion protection in `deletionProtectionEnabled`");
    return_to(&stack, &protected_table("orders"), &error);
    assert_eq!((stack.ids(TABLE), stack.requests("CREATE", "orders")), (vec!["orders".to_owned()], 1));

    let error = stack.fail(&used(table("sales")), &[]);
    assert_contains(&error, &["turn off its deletion protection directly in AWS, then retry"]);
    let patch = json!([{"op": "replace", "path": "/DeletionProtectionEnabled", "value": false}]);
    stack.cloud.drift(TABLE, "orders", &patch).unwrap();
    stack.up(&used(table("sales")), &[]);
    assert_eq!(stack.ids(TABLE), ["sales"]);
}
