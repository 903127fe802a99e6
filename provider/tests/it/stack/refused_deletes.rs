//! The warning and the error about a delete that AWS refuses at the end of a replacement.

use serde_json::json;

use super::driver::{Fault, Resource, Stack, bucket, database, resource, role, table};

/// Returns a resource with this name.
type Named<'a> = &'a dyn Fn(&str) -> Resource;

const ANNOUNCED: &str = "AWS will refuse to delete";
const RETURN: &str =
    "To return to it instead, revert the program and set the resource option `import: first` for one run";
const PROTECTED: &str = "Cannot delete protected DB Instance, please disable deletion protection and try again.";

#[test]
fn preview_announces_the_protection_that_the_state_shows() {
    let attributes =
        |value| json!([{"key": "other", "value": "true"}, {"key": "deletion_protection.enabled", "value": value}]);
    let balancer = |name: &str| resource("elasticloadbalancingv2:LoadBalancer", json!({"name": name}));
    let cases: [(Named, _, _, _); 3] = [
        (&database, "deletionProtection", json!(true), json!(false)),
        (&table, "deletionProtectionEnabled", json!({"$secret": true}), json!(false)),
        (&balancer, "loadBalancerAttributes", attributes("true"), attributes("false")),
    ];
    for (named, input, on, off) in cases {
        let mut stack = Stack::disposable(&named("first").with(input, on));
        let renamed = named("second").with(input, off.clone());
        stack.preview(&renamed).succeeds().warns(&[ANNOUNCED, &format!("deletion protection in `{input}`")]);
        stack.up(&named("first").with(input, off)).succeeds().never_mentions(ANNOUNCED);
        stack.preview(&renamed).plans(&["replace"]).never_mentions(ANNOUNCED);
    }
}

#[test]
fn preview_announces_contents_unless_the_delete_removes_them() {
    let bucket = |name: &str| bucket(name);
    let repository = |name: &str| resource("ecr:Repository", json!({"repositoryName": name}));
    let cases: [(Named, _); 2] = [(&bucket, "forceDestroy"), (&repository, "emptyOnDelete")];
    for (named, input) in cases {
        let mut stack = Stack::disposable(&named("first"));
        let renamed = named("second").with(input, json!(true));
        stack.preview(&renamed).succeeds().warns(&["AWS will refuse to delete first unless it is empty"]);
        stack.up(&named("first").with(input, json!(true))).succeeds();
        stack.preview(&renamed).plans(&["replace"]).never_mentions(ANNOUNCED);
    }
}

#[test]
fn replacement_that_deletes_first_moves_nothing_before_the_refusal() {
    let protected = database("first").with("deletionProtection", json!(true));
    let mut stack = Stack::disposable(&protected);
    stack.cloud.fail_next("delete", Fault::Rejected(PROTECTED));
    let outcome = stack.up(&protected.with("storageEncrypted", json!(true)));
    outcome.fails_with(&["turn off its deletion protection"]).writes(&["delete first"]);
    outcome.never_mentions(ANNOUNCED).never_mentions("already replaced");
}

#[test]
fn error_of_a_replaced_entry_names_no_edit_of_that_entry() {
    let vault = |name: &str| resource("backup:BackupVault", json!({"backupVaultName": name}));
    let cases: [(Named, _, _); 3] = [
        (&database, PROTECTED, ["turn off its deletion protection directly in AWS, then retry", RETURN]),
        (
            &vault,
            "Backup vault cannot be deleted because it contains recovery points",
            ["empty it, then retry", RETURN],
        ),
        (&role, "Cannot delete entity", ["delete the resource directly in AWS", "`pulumi refresh --stack <STACK>`"]),
    ];
    for (named, message, steps) in cases {
        let mut stack = Stack::disposable(&named("first"));
        // The first run replaces the entry, and the second finds it replaced.
        for _ in 0..2 {
            stack.cloud.fail_next("delete", Fault::Rejected(message));
            stack.up(&named("second")).fails_with(&steps).never_mentions("state delete").never_mentions("deletedWith");
        }
    }
}

#[test]
fn protection_is_not_retried_like_a_dependent_that_has_just_moved() {
    let user = |id: &str| role("user").named("user").with("description", json!(id));
    let mut stack = Stack::unguarded();
    stack.run().register(&table("first")).register(&user("first")).finish().succeeds();
    stack.cloud.fail_next("delete", Fault::Rejected("first cannot be deleted while DeletionProtection is true"));
    let outcome = stack.run().register(&table("second")).register(&user("second")).finish();
    outcome.fails_with(&[RETURN]).writes(&["create second", "update user", "delete first"]);
}
