//! Types whose model has no unique id are recognized by a call to their service.

use serde_json::{Value as Json, json};

use super::{FUNCTION, Stack, assert_contains, resource, used};

/// Deploys a resource named `first`, fails after its rename, and returns the stack with the first program.
fn failed_rename(token: &str, name: &str, properties: &Json) -> (Stack, Json) {
    let program = |value: &str| {
        let mut properties = properties.clone();
        properties[name] = value.into();
        used(resource(token, properties))
    };
    let stack = Stack::new();
    stack.sandbox.succeed(&["config", "set", "aws-native:protectData", "false"]).unwrap();
    stack.up(&program("first"), &[]);
    stack.deny("update", FUNCTION);
    stack.fail(&program("second"), &[]);
    (stack, program("first"))
}

#[test]
fn plain_revert_of_a_failed_rename_takes_back_each_type_with_a_stamp() {
    let table = json!({
        "attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}],
        "keySchema": [{"attributeName": "id", "keyType": "HASH"}],
        "billingMode": "PAY_PER_REQUEST",
        "replicas": [{"region": "eu-west-1"}],
    });
    let machine = json!({
        "roleArn": "arn:aws:iam::123456789012:role/service",
        "definitionString": json!({"StartAt": "A", "States": {"A": {"Type": "Succeed"}}}).to_string(),
    });
    for (type_name, token, name, properties) in [
        ("AWS::DynamoDB::GlobalTable", "dynamodb:GlobalTable", "tableName", table),
        ("AWS::ECR::Repository", "ecr:Repository", "repositoryName", json!({})),
        ("AWS::Events::EventBus", "events:EventBus", "name", json!({})),
        ("AWS::Kinesis::Stream", "kinesis:Stream", "name", json!({"shardCount": 1})),
        ("AWS::SSM::Parameter", "ssm:Parameter", "name", json!({"type": "String", "value": "v"})),
        ("AWS::StepFunctions::StateMachine", "stepfunctions:StateMachine", "stateMachineName", machine),
    ] {
        let (stack, first) = failed_rename(token, name, &properties);
        assert_contains(&stack.up(&first, &[]), &["first is taken back"]);
        let ids = stack.ids(type_name);
        assert!(matches!(&ids[..], [id] if id.ends_with("first") && stack.requests("DELETE", id) == 0), "{ids:?}");
    }
}

#[test]
fn identical_resource_that_someone_else_created_since_is_not_taken() {
    const BUS: &str = "AWS::Events::EventBus";
    let (stack, first) = failed_rename("events:EventBus", "name", &json!({}));
    stack.delete_in_aws(BUS, "first");
    stack.cloud.create_resource("eu-west-1", BUS, &json!({"Name": "first"})).unwrap();
    assert!(!stack.fail(&first, &[]).contains("is taken back"));
    assert_eq!(["UPDATE", "DELETE"].map(|operation| stack.requests(operation, "first")), [0, 0]);
}
