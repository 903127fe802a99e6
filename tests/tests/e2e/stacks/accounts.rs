//! Credentials of another account change none of the stack's resources, nor that account's.

use serde_json::{Value as Json, json};

use super::{DESTROY, REFRESH, Stack, VPC, advised, assert_contains, resource, vpc};

const DEVELOPMENT: &str = "123456789012";
const PRODUCTION: &str = "210987654321";
const REPOSITORY: &str = "AWS::ECR::Repository";

fn repository(mutability: &str) -> Json {
    let properties = json!({"repositoryName": "app", "emptyOnDelete": true, "imageTagMutability": mutability});
    json!({"images": resource("ecr:Repository", properties)})
}

#[test]
fn dl09_wrong_credentials_change_neither_account_nor_the_state() {
    for is_recorded in [true, false] {
        let mut stack = Stack::deployed(&repository("MUTABLE"));
        if !is_recorded {
            stack.forget_locations();
        }
        let namesake = json!({"account": PRODUCTION, "region": "eu-west-1", "type": REPOSITORY, "model": {"RepositoryName": "app"}});
        ureq::post(format!("{}/_emu/resources", stack.cloud.url())).send(namesake.to_string()).unwrap();
        stack.sandbox.set_env("AWS_ACCESS_KEY_ID", PRODUCTION);
        stack.cloud.clear_log().unwrap();
        let accounts =
            [&*format!("belongs to account {DEVELOPMENT}, but the credentials are for account {PRODUCTION}")];
        assert_contains(&stack.run(&repository("IMMUTABLE"), &["preview"], false), &accounts);
        assert_contains(&stack.up(&repository("MUTABLE"), &[]), &["existing resources belong to account"]);
        assert_contains(&stack.run(&json!({}), &REFRESH, false), &accounts);
        let error = stack.run(&json!({}), &DESTROY, false);
        assert_contains(&error, &accounts);
        assert_eq!((stack.cloud.mutations().unwrap().len(), stack.sandbox.state().unwrap().len()), (0, 1));

        stack.sandbox.succeed(&[&advised(&error, "state delete")[..], &["--yes"]].concat()).unwrap();
        stack.run(&json!({}), &DESTROY, true);
        assert_eq!(stack.places(REPOSITORY, "account"), [DEVELOPMENT, PRODUCTION]);
    }
}

#[test]
fn account_without_an_arn_is_recorded_by_a_read_that_finds_the_generated_id() {
    let network = json!({"network": vpc()});
    let mut stack = Stack::deployed(&network);
    stack.forget_locations();
    stack.run(&network, &REFRESH, true);
    stack.sandbox.set_env("AWS_ACCESS_KEY_ID", PRODUCTION);
    assert_contains(&stack.run(&network, &REFRESH, false), &["belongs to account"]);
    assert_eq!(stack.sandbox.state().unwrap().len(), 1);
}

#[test]
fn resource_that_a_read_finds_is_managed_from_any_account() {
    let resources = json!({"network": vpc(), "files": resource("s3:Bucket", json!({"bucketName": "files"}))});
    let stack = Stack::deployed(&resources);
    stack.edit_state(|entries| {
        let accounts = entries.iter_mut().filter_map(|entry| entry.pointer_mut("/outputs/__account"));
        assert_eq!(accounts.map(|account| *account = json!(PRODUCTION)).count(), 2);
    });
    assert!(!stack.up(&resources, &["--refresh"]).contains("account"));
    stack.assert_destroys();
}

#[test]
fn skipped_lookup_pins_nothing() {
    let network = json!({"network": vpc()});
    let mut stack = Stack::deployed(&network);
    stack.sandbox.configure("aws-native:skipCredentialsValidation", "true", false).unwrap();
    stack.up(&network, &[]);
    stack.sandbox.set_env("AWS_ACCESS_KEY_ID", PRODUCTION);
    stack.run(&network, &DESTROY, true);
    assert_eq!(stack.places(VPC, "account"), [DEVELOPMENT]);
}
