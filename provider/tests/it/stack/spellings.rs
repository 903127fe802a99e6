//! An import under another spelling of an id keeps the resource.

use serde_json::json;

use super::driver::{ACCOUNT, OTHER_ACCOUNT, REGION, Resource, Stack, function, resource, role, table, vpc};

const SPARED: &str = "was not deleted: its replacement in the state has the same identifier";

fn cluster_arn() -> String {
    format!("arn:aws:ecs:{REGION}:{ACCOUNT}:cluster/shop")
}

fn service(name: &'static str, cluster: &str) -> Resource {
    let inputs = json!({"serviceName": name, "cluster": cluster, "deploymentController": {"type": "EXTERNAL"}});
    resource("ecs:Service", inputs).named(name)
}

fn service_id(name: &str, cluster: &str) -> String {
    format!("arn:aws:ecs:{REGION}:{ACCOUNT}:service/{name}|{cluster}")
}

/// A stack whose provider looks up its account or not.
fn new_stack(knows_account: bool) -> Stack {
    let mut stack = Stack::new();
    stack.settings.config =
        json!({"skipCredentialsValidation": !knows_account, "skipRequestingAccountId": !knows_account});
    stack.cloud.repeat_identifiers();
    stack
}

#[test]
fn renamed_service_that_is_imported_by_its_other_id_stays_and_its_neighbor_is_deleted() {
    let arn = cluster_arn();
    for (created, imported, knows_account, has_new_provider) in [
        (arn.as_str(), "shop", true, false),
        (arn.as_str(), "shop", false, false),
        ("shop", arn.as_str(), true, true),
        ("shop", arn.as_str(), false, true),
    ] {
        let mut stack = new_stack(knows_account);
        stack.run().register(&service("web", created)).register(&service("worker", created)).finish().succeeds();
        if has_new_provider {
            stack.upgrade_sdk();
        }

        let id = service_id("web", imported);
        stack.up(&service("web", created).named("frontend").importing(&id)).succeeds().warns(&[SPARED]);
        assert_eq!(stack.cloud.resources(), [service_id("web", "shop")], "{created}, {knows_account}");
        assert_eq!(stack.ids(), [id.as_str()]);
        stack.assert_destroys();
    }
}

#[test]
fn renamed_function_that_is_imported_by_its_arn_stays() {
    for knows_account in [true, false] {
        let mut stack = new_stack(knows_account);
        stack.up(&function("api").named("old")).succeeds();

        let arn = format!("arn:aws:lambda:{REGION}:{ACCOUNT}:function:api");
        stack.up(&function("api").named("new").importing(&arn)).succeeds().warns(&[SPARED]);
        assert_eq!(stack.cloud.resources(), ["api"]);
        stack.assert_destroys();
    }
}

#[test]
fn access_entry_that_moves_to_a_role_of_the_same_name_in_another_account_loses_the_old_role() {
    let principal = |account: &str| format!("arn:aws:iam::{account}:role/admin");
    let entry =
        |account: &str| resource("eks:AccessEntry", json!({"clusterName": "shop", "principalArn": principal(account)}));
    let mut stack = Stack::deployed(&entry(ACCOUNT));
    stack.up(&entry(OTHER_ACCOUNT)).succeeds().never_mentions("was not deleted");
    assert_eq!(stack.cloud.resources(), [format!("{}|shop", principal(OTHER_ACCOUNT))]);
}

#[test]
fn import_by_a_json_id_keeps_the_resource_whichever_identifier_aws_returns() {
    for repeats_identifiers in [false, true] {
        for (program, property, name) in [(role("api"), "RoleName", "main"), (vpc(), "VpcId", "renamed")] {
            let mut stack = Stack::deployed(&program);
            if repeats_identifiers {
                stack.cloud.repeat_identifiers();
            }

            let id = stack.first_id();
            let imported = program.named(name).importing(&json!({property: id}).to_string());
            stack.up(&imported).succeeds().warns(&[SPARED]);
            assert_eq!(stack.cloud.resources(), [id.as_str()]);
            assert_eq!(stack.ids(), [id.as_str()]);
        }
    }
}

#[test]
fn import_of_a_store_by_its_arn_keeps_it_and_spares_no_other() {
    let mut stack = new_stack(true);
    stack.run().register(&table("orders")).register(&table("carts").named("carts")).finish().succeeds();
    let arn = format!("arn:aws:dynamodb:{REGION}:{ACCOUNT}:table/orders");
    let outcome = stack.up(&table("orders").importing(&arn));
    outcome.warns(&["orders", SPARED]).fails_with(&["would delete AWS::DynamoDB::Table carts"]).writes(&[]);
    assert_eq!(stack.ids(), ["carts", &arn]);
}
