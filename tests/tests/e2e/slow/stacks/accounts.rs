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
fn wrong_credentials_change_neither_account_nor_the_state() {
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
        let mut extended = repository("MUTABLE");
        extended["jobs"] = resource("sqs:Queue", json!({}));
        assert_contains(&stack.run(&extended, &["up", "--yes"], false), &accounts);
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
fn skipped_lookup_pins_nothing() {
    let network = json!({"network": vpc()});
    let mut stack = Stack::deployed(&network);
    stack.sandbox.configure("aws-native:skipCredentialsValidation", "true", false).unwrap();
    stack.up(&network, &[]);
    stack.sandbox.set_env("AWS_ACCESS_KEY_ID", PRODUCTION);
    stack.run(&network, &DESTROY, true);
    assert_eq!(stack.places(VPC, "account"), [DEVELOPMENT]);
}
