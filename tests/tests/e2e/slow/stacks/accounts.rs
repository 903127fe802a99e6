//! Credentials of another account change none of the stack's resources, nor that account's.

use serde_json::{Value as Json, json};

use super::{DESTROY, REFRESH, Stack, VPC, advised, assert_contains, resource, role, vpc, with_options};

const DEVELOPMENT: &str = "123456789012";
const PRODUCTION: &str = "210987654321";
const REPOSITORY: &str = "AWS::ECR::Repository";

fn repository(mutability: &str) -> Json {
    let properties = json!({"repositoryName": "app", "emptyOnDelete": true, "imageTagMutability": mutability});
    json!({"images": resource("ecr:Repository", properties)})
}

fn create_namesake(stack: &Stack) {
    let namesake =
        json!({"account": PRODUCTION, "region": "eu-west-1", "type": REPOSITORY, "model": {"RepositoryName": "app"}});
    ureq::post(format!("{}/_emu/resources", stack.cloud.url())).send(namesake.to_string()).unwrap();
}

fn mismatch() -> String {
    format!("belongs to account {DEVELOPMENT}, but the credentials are for account {PRODUCTION}")
}

#[test]
fn wrong_credentials_change_neither_account_nor_the_state() {
    for is_recorded in [true, false] {
        let mut stack = Stack::deployed(&repository("MUTABLE"));
        if !is_recorded {
            stack.forget_locations();
        }
        create_namesake(&stack);
        stack.sandbox.set_env("AWS_ACCESS_KEY_ID", PRODUCTION);
        stack.cloud.clear_log().unwrap();
        let mismatch = mismatch();
        let accounts = [mismatch.as_str()];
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

/// The SDKs send `skipCredentialsValidation` for every explicit provider.
fn explicit(name: &str, resource: Json, mut settings: Json) -> Json {
    (settings["region"], settings["skipCredentialsValidation"]) = (json!("eu-west-1"), json!(true));
    let mut program = json!({"own": {"type": "pulumi:providers:aws-native", "properties": settings}, name: resource});
    program[name]["options"]["provider"] = json!("${own}");
    program
}

#[test]
fn explicit_provider_with_wrong_credentials_changes_neither_account_nor_the_state() {
    let program = explicit("images", repository("MUTABLE")["images"].take(), json!({}));
    let mut stack = Stack::deployed(&program);
    stack.sandbox.set_env("AWS_ACCESS_KEY_ID", PRODUCTION);
    assert_contains(&stack.run(&program, &REFRESH, false), &[&mismatch()]);
    create_namesake(&stack);
    assert_contains(&stack.run(&program, &DESTROY, false), &[&mismatch()]);
    assert_eq!(stack.places(REPOSITORY, "account"), [DEVELOPMENT, PRODUCTION]);
    assert_eq!(stack.sandbox.state().unwrap().len(), 1);
}

#[test]
fn role_that_other_credentials_of_its_account_import_is_not_deleted() {
    let app = role(json!({"roleName": "app"}));
    let stack = Stack::deployed(&json!({"old": app}));
    let credentials = json!({"accessKey": "other", "secretKey": "other"});
    let output = stack.up(&explicit("new", with_options(app, json!({"import": "app"})), credentials), &[]);
    assert_contains(&output, &["app was not deleted"]);
    assert_eq!(stack.ids("AWS::IAM::Role"), ["app"]);
}

#[test]
fn role_that_is_set_without_its_path_deploys_nothing() {
    let stack = Stack::new();
    let role = format!("arn:aws:iam::{PRODUCTION}:role/deploy");
    stack.sandbox.configure("aws-native:assumeRole.roleArn", &role, false).unwrap();
    assert_contains(&stack.fail(&json!({"network": vpc()}), &[]), &["assumeRole.roleArn", "--path"]);
    assert_eq!(stack.cloud.all_resources().unwrap(), []);
}

#[test]
fn skipped_lookup_pins_nothing() {
    let network = json!({"network": vpc()});
    let mut stack = Stack::deployed(&network);
    stack.sandbox.configure("aws-native:skipRequestingAccountId", "true", false).unwrap();
    stack.up(&network, &[]);
    stack.sandbox.set_env("AWS_ACCESS_KEY_ID", PRODUCTION);
    stack.run(&network, &DESTROY, true);
    assert_eq!(stack.places(VPC, "account"), [DEVELOPMENT]);
}
