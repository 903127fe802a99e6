//! A type that no maintainer has reviewed is a store.

use serde_json::json;

use super::driver::{ACCOUNT, REGION, Resource, Stack, resource, role, table};

const REASON: &str = "counts as a store, because no maintainer of this provider has reviewed";

/// The registry has a vault, and a policy whose identifier is an ARN of what it applies to.
fn with_types(stack: Stack) -> Stack {
    for (name, identifier) in [("Vault", "Name"), ("VaultPolicy", "ResourceArn")] {
        let pointers = [format!("/properties/{identifier}")];
        stack.cloud.publish(json!({
            "typeName": format!("AWS::Lantern::{name}"),
            "properties": {identifier: {"type": "string"}},
            "primaryIdentifier": pointers,
            "createOnlyProperties": pointers,
            "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
        }));
    }
    stack
}

fn typed(name: &str) -> Resource {
    resource("lantern:Vault", json!({"name": name}))
}

fn extension(name: &str) -> Resource {
    let inputs = json!({"type": "AWS::Lantern::Vault", "properties": {"Name": name}, "createOnly": ["Name"]});
    resource("index:ExtensionResource", inputs)
}

#[test]
fn replacement_needs_consent_and_a_destroy_does_not() {
    for vault in [typed, extension] {
        let mut stack = with_types(Stack::new());
        stack.up(&vault("old")).succeeds();
        let refused = stack.preview(&vault("new"));
        refused.fails_with(&["would replace AWS::Lantern::Vault old and lose its data", REASON]);
        stack.up(&vault("new")).fails_with(&[REASON]).writes(&[]);

        stack.consent(&refused);
        stack.up(&vault("new")).succeeds();
        assert_eq!(stack.cloud.resources(), ["new"]);
        stack.assert_destroys();
    }
}

#[test]
fn removal_needs_consent_unless_a_setting_waives_it() {
    let bystander = role("app").named("app");
    for vault in [typed("old"), extension("old")] {
        for waiver in [None, Some(json!({"protectData": false})), Some(json!({"allowDataLoss": ["main"]}))] {
            let mut stack = with_types(Stack::new());
            stack.run().register(&bystander).register(&vault).finish().succeeds();
            let refused = stack.up(&bystander);
            refused.fails_with(&["this run would delete AWS::Lantern::Vault old", REASON]).writes(&[]);

            match waiver {
                Some(config) => stack.settings.config = config,
                None => stack.consent(&refused),
            }
            stack.up(&bystander).succeeds().writes(&["delete old"]);
        }
    }
}

#[test]
fn error_about_a_reviewed_store_gives_no_such_reason() {
    let refused = Stack::deployed(&table("orders")).preview(&table("orders-v2"));
    refused.fails_with(&["and lose its data"]).never_mentions("maintainer");
}

#[test]
fn revert_takes_the_old_resource_back_after_a_refresh() {
    let mut stack = with_types(Stack::unguarded());
    stack.up(&typed("old")).succeeds();
    stack.up_until_deletions(&typed("new")).succeeds().plans(&["replace"]);
    stack.run().refresh().register(&typed("old")).finish().succeeds().writes(&["delete new"]);
}

#[test]
fn policy_is_not_taken_for_the_store_whose_arn_is_its_identifier() {
    let (orders, arn) = (table("orders").named("orders"), format!("arn:aws:dynamodb:{REGION}:{ACCOUNT}:table/orders"));
    let mut stack = with_types(Stack::unguarded());
    let policy = resource("lantern:VaultPolicy", json!({"resourceArn": arn}));
    stack.run().register(&orders).register(&policy).finish().succeeds();
    stack.up(&orders).succeeds().writes(&["delete orders"]);
    assert_eq!(stack.cloud.resources(), ["orders"]);
}
