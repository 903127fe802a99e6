//! A refresh reports a create-only value that has changed since the stored outputs.

use serde_json::{Value as Json, json};

use super::driver::{Resource, Stack, resource, vpc};

fn repository(name: &str) -> Resource {
    resource("ecr:Repository", json!({"repositoryName": name, "encryptionConfiguration": {"encryptionType": "KMS"}}))
}

fn encryption(kind: &str) -> Json {
    json!({"EncryptionConfiguration": {"EncryptionType": kind}})
}

#[test]
fn each_change_is_reported_until_a_refresh_has_stored_it() {
    let range = |cidr: &str| json!({"CidrBlock": cidr});
    let properties = json!({"CidrBlock": "10.0.0.0/16"});
    let extension = resource(
        "index:ExtensionResource",
        json!({"type": "AWS::EC2::VPC", "properties": properties, "createOnly": ["CidrBlock"]}),
    );
    for (program, changes) in [
        (repository("app"), vec![encryption("AES256"), encryption("KMS_DSSE"), encryption("KMS")]),
        (repository("app"), vec![json!({"EncryptionConfiguration": null})]),
        (vpc(), vec![range("10.1.0.0/16")]),
        (extension, vec![range("10.1.0.0/16")]),
    ] {
        let mut stack = Stack::deployed(&program);
        let id = stack.first_id();
        for change in changes {
            stack.cloud.change(&id, change);
            let stored = stack.state.clone();
            stack.refresh().succeeds().reports_drift(&[&id]);
            stack.state = stored;
            stack.up(&program).changes_nothing();
            stack.run().refresh().register(&program).finish().reports_drift(&[&id]).changes_nothing();
            stack.refresh().succeeds().reports_drift(&[]);
        }
    }
}

#[test]
fn ignored_and_unwritten_values_are_not_reported() {
    let mut stack = Stack::deployed(&repository("app").ignoring("encryptionConfiguration"));
    stack.cloud.change("app", encryption("AES256"));
    stack.refresh().succeeds().reports_drift(&[]);

    let mut stack = Stack::deployed(&repository("app"));
    stack.cloud.change("app", json!({"EncryptionConfiguration": {"KmsKey": "key"}}));
    stack.refresh().succeeds().reports_drift(&[]);
}

#[test]
fn change_is_reported_only_for_its_own_entry_of_the_urn() {
    let mut stack = Stack::after_failed_replacement(&repository("first"), &repository("second"));
    stack.cloud.change("first", encryption("AES256"));
    stack.refresh().succeeds().reports_drift(&["first"]);
}
